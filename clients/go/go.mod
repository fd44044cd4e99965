module highwater

go 1.21
