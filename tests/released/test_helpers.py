"""The listed public API of the pytest, Go and JUnit helpers. It is read from their sources, so no toolchain is needed.

`./test clients helpers` compiles and runs them.
"""

import ast
import re
import unittest

from released import HERE, ReleasedTest, interface

CLIENTS = HERE.parents[1] / "clients"


def source(pattern):
    return [(file, file.read_text(encoding="utf-8")) for file in sorted(CLIENTS.glob(pattern))]


def python_function(name, node):
    arguments = node.args
    required = len(arguments.args) - len(arguments.defaults)
    yield f"{name} requires {required} arguments" + (", takes any number" if arguments.vararg else "")
    defaults = [None] * required + arguments.defaults + arguments.kw_defaults
    for place, (argument, default) in enumerate(zip(arguments.args + arguments.kwonlyargs, defaults, strict=True)):
        where = f"argument {place}" if argument in arguments.args else "keyword"
        yield f"{name} {where} {argument.arg}" + (f"={ast.unparse(default)}" if default else "")
    yield from (f"{name} @{ast.unparse(decorator)}" for decorator in node.decorator_list)


def python_api():
    for file, text in source("pytest/src/pytest_highwater/*.py"):
        for node in ast.parse(text).body:
            if isinstance(node, ast.ImportFrom) and file.stem == "__init__":
                yield from (f"exports {alias.asname or alias.name}" for alias in node.names)
            elif isinstance(node, ast.FunctionDef) and node.name in ("highwater", "find_program"):
                yield from python_function(node.name, node)
            elif isinstance(node, ast.ClassDef) and node.name != "Server":
                yield f"class {node.name}({', '.join(map(ast.unparse, node.bases))})"
                for method in node.body:
                    if isinstance(method, ast.FunctionDef) and not re.match("_[a-z]", method.name):
                        yield from python_function(f"{node.name}.{method.name}", method)
                attributes = re.findall(r"self\.([a-z]\w*)(?:: [^=]+)? = ", ast.unparse(node))
                yield from (f"{node.name}.{name}" for name in attributes)
        yield from (f"marker {name}" for name in re.findall(r'get_closest_marker\("(\w+)"', text))
    yield from re.findall(r'^(?:name|highwater) = ".*"', source("pytest/pyproject.toml")[0][1], re.MULTILINE)


def go_api():
    for file, text in source("go/*.go"):
        if file.stem.endswith("_test"):
            continue
        yield from re.findall(r"^(package \w+|type [A-Z].*?|func (?:\(\w+ \*?[A-Z]\w*\) )?[A-Z].*?)(?: \{.*)?$", text, re.MULTILINE)
        yield from re.findall(r"^var Err\w+", text, re.MULTILINE)
        for name, body in re.findall(r"^type ([A-Z]\w*) struct \{(.*?)^\}", text, re.MULTILINE | re.DOTALL):
            yield from (f"{name}.{field} {kind}" for field, kind in re.findall(r"^\t([A-Z]\w*) +(\S+)", body, re.MULTILINE))
    yield source("go/go.mod")[0][1].splitlines()[0]


def junit_api():
    for file, text in source("junit/src/main/java/org/highwater/junit/*.java"):
        if re.search(r"^public ", text, re.MULTILINE):
            declarations = re.findall(
                r"^(?:  )?(package .*|public .*?|@(?:Target|Retention|Inherited).*|\S+ \w+\(\) default .*?)(?: \{|;)?$",
                text,
                re.MULTILINE,
            )
            yield from (f"{file.stem}: {line.rstrip(';')}" for line in declarations)
    yield from re.findall(r"^  (<(?:groupId|artifactId)>.*)", source("junit/pom.xml")[0][1], re.MULTILINE)


APIS = {"pytest": python_api, "go": go_api, "junit": junit_api}


class Helpers(ReleasedTest):
    def test_public_api(self):
        for name, api in APIS.items():
            with self.subTest(name):
                self.assert_includes(interface()[name], api())


if __name__ == "__main__":
    unittest.main()
