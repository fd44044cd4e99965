"""Generates shell lines from a seed: those that docs/tutorials.md lists, and damaged ones that use any syntax."""

import random
import re

SETUP = "a=one; b='two  words'; w=$b; n=7; e=; export X=shared; printf 'b 2\\na 10\\nb 2\\nC:3:x\\n\\n-4 z' > f; "

PLAIN = [
    "a",
    "k1",
    "x=1",
    "a.b",
    "-",
    "10",
    "007",
    "a,b",
    "a:b",
    "50%",
    "a#b",
    "@",
    "+",
    "你好，世界",
    "甲：乙",
    "{}",
    "{x}",
    "a/b",
    "!",
]
QUOTED = [
    *[
        "'a  b'",
        "'$a'",
        "'\"'",
        "''",
        '""',
        '"$a"',
        '"$b"',
        '"${n}th"',
        '"a\\"b"',
        '"\\$a"',
        '"a\\nb"',
        '"it\'s"',
        "'#'",
        "'*'",
        '"$"',
    ],
    *["\\ x", "\\$a", "\\\\", "\\'", "\\|", "$'a\\tb'", '\'{"k":1,"v":2}\'', '"{\\"id\\":$n}"', "'a\\tb'", '"`echo x`"', "'a;b|c'"],
]
EXPANDED = [
    *["${a}", "${b}", "${e}", "${n}", "${u:-dflt}", "${e:-x y}", "${e-x}", "${a:-x}", "$((n % 2))", "$(( (n + 3) * -2 / 3 ))"],
    *["$(($n-10))", "$(seq 3)", '"$(seq 2)"', "`seq 2 3`", "$(echo $b)", "$(cat f | wc -l)", '"$(echo "x  $a")"'],
    *["$(echo $(echo in))", "$(( $(echo 4) + 1 ))"],
]
BRACES = ["{1..3}", "{01..03}", "{3..1}", "{0..10..5}", "{a..c}", "{x,y}", "{,z}", "{-1..01}", "{8..10}", "{'a b',$a}"]
FORMATS = ["'%s\\n'", "'%s-%s\\n'", "'[%5s][%-4s]'", "'%.2s\\n'", "'100%% %s\\t'", "'plain\\n'", '"$a %s\\n"', "'\\\"%s\\\"\\n'"]
SOURCES = [
    *["seq 5", "seq 8 12", "seq 0 5 20", "seq 3 -1 1", "seq -w 8 11", "seq -f 'k%03g' 3", "seq -s, 4", "seq 3 1", "seq -2 2"],
    *[
        "seq -f %.0f 2",
        "cat f",
        "cat f f",
        "cat < f",
        "printf 'k%02d:%d\\n' 1 2 3",
        "printf a",
        "head -n 2 f",
        "tail -1 f",
        "wc -l f",
    ],
    *["sort f", "grep b f", "cat <(seq 2)", "echo -e 'a\\tb\\nc'", "echo -n x", "awk 'BEGIN {print 1 + 2, 7 / 2}'"],
]
PATTERNS = [
    *[
        "b",
        "'^a'",
        "'2$'",
        "'a\\|C'",
        "-E 'a|[0-9]{2}'",
        "-E '^(a|b) [0-9]+$'",
        "-F .",
        "'.'",
        "-i c",
        "-w 2",
        "-x 'b 2'",
        "-v b",
        "-c 1",
    ],
    *["-n 2", "-A1 a", "-B 1 C", "-C1 3", "-o '[0-9]*'", "-e a -e z", "-q zz", "'a+'", "'[[:upper:]]'", "-E 'k0*1'", "''", "'\\.'"],
]
AWK = [
    *["'{print $1}'", '\'{print "id"$1"="$1}\'', "-F: '{print $NF, NR, NF}'", "'{printf \"%s:%03d\\n\", $1, $2}'", "'{print}'"],
    *[
        "'{print $1 % 2 \":\" $1 * 1.5}'",
        "'$2 > 2 {print $0}'",
        "'/b/ {print $(NF)}'",
        "'NR > 1 && NR < 4'",
        "'$1 == \"b\" {print $2}'",
    ],
    *["'{s += $2} END {print s}'", "-v p=$n '{print p NR}'", "-F'[: ]' '{print $2}'", "'{printf(\"%.1f \", $1 / 3)}'"],
    *["'{c++} END {print c + 0}'", "'{print int($1 / 2)}'", "-F '\\t' '{print $2}'"],
]
FILTERS = [
    "cat",
    "head -2",
    "head -n 0",
    "tail -n 2",
    "tail -n +2",
    "wc -l",
    "sort",
    "sort -n",
    "sort -r",
    "sort -u",
    "uniq",
    "uniq -c",
]

# Pieces of syntax that the manual does not promise.
ODD = [
    *"'\"\\`$(){}[]<>|&;#*?~!=,.%-+^ \t",
    *[
        "$(",
        "${",
        "$((",
        "))",
        "..",
        "&&",
        "||",
        ";;",
        "2>&1",
        ">&2",
        "2>/dev/null",
        ">/dev/null",
        "<<<",
        "$?",
        "$1",
        "$@",
        "$$",
        "$u",
    ],
    *[
        "${#a}",
        "${a%e}",
        "${a:1}",
        "\\n",
        "\\0",
        "\\x41",
        "\\c",
        "\\d",
        "\\b",
        "\\{2\\}",
        "\\(",
        "\\)",
        "{2}",
        "%b",
        "%x",
        "%5.1f",
        "%c",
    ],
    *[
        " -n",
        " -e",
        " -E",
        " -c",
        " -k2",
        " -t:",
        " -",
        " --",
        " f",
        " g",
        "08",
        "1e3",
        "0x1f",
        "**",
        "++",
        "$'",
        '$"',
        "IFS=, ",
        "a+=x; ",
    ],
    *[
        "if ",
        "then ",
        "do ",
        "done",
        "! ",
        "{ ",
        "; }",
        "true",
        "false",
        "read a; ",
        "unset a; ",
        "export ",
        "bash -c ",
        "length",
        "\\\n",
    ],
]


class Lines:
    def __init__(self, seed):
        self.random = random.Random(seed)

    def pick(self, *lists):
        return self.random.choice(self.random.choice(lists))

    def word(self):
        if self.random.random() < 0.2:
            return self.pick(["", "m", "${a}"]) + self.pick(BRACES) + self.pick(["", "-", "'q'"], BRACES[:1]).replace("{1", ".{1")
        if self.random.random() < 0.15:
            return self.pick(["$a", "$b", "$e", "$n", "$a$n", "$b.$e"])
        return "".join(self.pick(PLAIN[:-4], QUOTED, EXPANDED) for _ in range(self.random.randint(1, 3))) + self.pick(
            [""], PLAIN[-2:]
        )

    def words(self):
        return " ".join(self.word() for _ in range(self.random.randint(1, 3)))

    def source(self, depth):
        kind = self.random.randrange(9 if depth < 2 else 5)
        if kind < 2:
            return f"echo {self.words()}"
        if kind == 2:
            return f"printf {self.pick(FORMATS)} {self.words()}"
        if kind == 3:
            return self.pick(SOURCES)
        if kind == 4:
            return f"cat <<< {self.pick(QUOTED, EXPANDED)}"
        if kind == 5:
            return f'for i in {self.words()}; do echo "<$i>"; {self.script(depth + 1)}; done'
        if kind == 6:
            return f"{{ {self.script(depth + 1)}; }}"
        if kind == 7:
            return f"( {self.script(depth + 1)} )"
        return self.pick(["bash -c 'echo $X ${a:-hidden}; X=2'", "Y=$n bash -c 'echo $Y'", 'bash -c "echo $w"'])

    def pipeline(self, depth):
        kind = self.random.randrange(12)
        if kind == 0:
            # Without quotes, a variable that holds a star would be a pattern of file names, which the console refuses.
            return f"{self.pick(['a', 'b', 'e'])}={self.pick(QUOTED, EXPANDED, PLAIN)}".replace("'*'", "'+'")
        if kind == 1:
            return self.pick(
                ["true", "false", "echo $?", "n=$((n + 1))", "export X=$b", "echo hidden >/dev/null 2>&1", "echo e >&2"]
            )
        text = self.source(depth)
        for _ in range(self.random.choice([0, 0, 1, 1, 2])):
            text += " | " + self.pick(FILTERS, [f"grep {each}" for each in PATTERNS], [f"awk {each}" for each in AWK])
        # In bash, a race with SIGPIPE decides how much of a compound command runs before a reader that takes nothing.
        if text.startswith(("for ", "{ ", "( ")):
            text = text.replace("| head -n 0", "| cat")
        if kind == 2 and depth == 0:
            return f"{{ {text} {self.pick(['>', '>>'])} g; cat g; }}"
        return text

    def script(self, depth=0):
        text = self.pipeline(depth)
        for _ in range(self.random.choice([0, 0, 1, 2])):
            text += self.pick(["; ", "; ", " && ", " || "]) + self.pipeline(depth)
        return text

    def several_lines(self):
        body = "\n".join(
            self.pick(["  indented", "$a \\$a \\n", 'it\'s "q" \\"', "# no comment", "你好，$n", "\ttab", ""]) for _ in range(3)
        )
        return self.pick(
            [f"cat <<{tag} | grep -v zz\n{body}\nEOF" for tag in ("EOF", "'EOF'", "-EOF", ' "EOF"')],
            [
                f"for i in {self.words()}\ndo\n  # it's a comment\n  {self.script(1)}\ndone",
                f"{self.source(2)} |\n  {self.pick(FILTERS)}",
                f"echo 'one\n  two' \\\n  {self.words()}",
                f"{{\n{self.script(1)}\n}} | sort",
                "cat <<EOF\nEOF",
            ],
        )

    def listed(self):
        return self.several_lines() if self.random.random() < 0.12 else self.script()

    def damaged(self):
        pieces = re.findall(r"\w+|.|\n", self.pipeline(1) if self.random.random() < 0.7 else self.script(1))
        for _ in range(self.random.randint(1, 2)):
            at = self.random.randrange(1, len(pieces) + 1)
            pieces[at : at + self.random.choice([0, 0, 1])] = [self.random.choice(ODD)]
        return "".join(pieces)
