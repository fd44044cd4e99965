module highwater

go 1.27
