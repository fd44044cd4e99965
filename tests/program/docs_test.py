"""What README and the pages of docs/ say is tried: docs_test.py [--pictures] [PAGE ...]

```hw       is played; if its first line is `# NAME.hw`, later commands of the page have it as that file
```console  each `$ line` is run by the shell, must succeed, and prints what stands below it; ... stands for anything
The shell has only what a clone has: ./run starts the program, which is not on PATH. Commands that cannot run here (```sh, inline code)
must also use ./run, with subcommands and options that exist.
Links and their anchors resolve, paths of the source tree exist, and *Menu > Entry* is an entry of the window.
In the pages for users, a name in **bold** or *italics* is a text of the window, with N or key=value for an argument. Emphasize
other words with _underscores_. A bold clause with a comma that opens a paragraph is advice, not a name.
--pictures saves the screenshots in docs/pictures.
"""

import functools
import html
import os
import pathlib
import re
import shlex
import shutil
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
PROGRAM = pathlib.Path(os.environ["HIGHWATER_PROGRAM"]).resolve()
PICTURES = ROOT / "docs" / "pictures"


def window_texts(tag):
    """The window's texts without mnemonics and ellipses: in English for the tag `source`, in zh_TW for `translation`."""
    catalog = (ROOT / "resources/translations/highwater_zh_TW.ts").read_text(encoding="utf-8")
    texts = map(html.unescape, re.findall(rf"<{tag}>(.*)</{tag}>", catalog))
    return {re.sub(r"\(&\w\)|&", "", text).rstrip("…") for text in texts}


def labels(tag, language):
    """What a page can call a control or a heading: a text of the window or a message of the core, with N for each argument."""
    catalog = (ROOT / f"resources/messages/{language}.txt").read_text(encoding="utf-8")
    messages = re.findall(r'^[\w.]+ = "(.*)"$', catalog, re.MULTILINE)
    return {re.sub(r"%[1-9n]|\{\d\}", "N", text).replace("(s)", "s").rstrip(":") for text in window_texts(tag) | set(messages)}


ENTRIES = window_texts("source")
LABELS = {"en": labels("source", "en"), "zh_TW": labels("translation", "zh_TW")}


def anchors_of(page):
    prose = re.sub(r"^```.*?^```", "", page.read_text(encoding="utf-8"), flags=re.MULTILINE | re.DOTALL)
    return {re.sub(r"[^\w -]", "", heading.lower()).replace(" ", "-") for heading in re.findall(r"^#+ (.*)", prose, re.MULTILINE)}


@functools.cache
def options_of(command):
    """The options in the --help of a subcommand, or of the program itself for an empty name. None for an unknown subcommand."""
    usage = subprocess.run([PROGRAM, *command.split(), "--help"], capture_output=True, text=True, check=False).stdout
    return set(re.findall(r"--[a-z-]+", usage)) if f"highwater {command}" in usage else None


def wrong_calls(text):
    """Checks the commands in shell blocks and in inline code without running them."""
    blocks = re.findall(r"^```(sh|console|)\n(.*?)^```|^```.*?^```", text, re.MULTILINE | re.DOTALL)
    lines = [line.removeprefix("$ ") for kind, block in blocks for line in block.splitlines() if kind != "console" or line.startswith("$ ")]
    spans = re.findall(r"`([^`]+)`", re.sub(r"^```.*?^```", "", text, flags=re.MULTILINE | re.DOTALL))
    for line in lines + spans:
        if re.search(r"""(?:^|[|&;('"] *)highwater(?:-cli)? +\S""", line):
            yield f"`{line}` needs an installed program; use ./run"
        for command, rest in re.findall(r"\./run (?:([a-z]+)(?![\w./]))?((?:(?!\./run)[^|&;#'\"])*)", line):
            if options_of(command) is None:
                yield f"`{line}`: there is no subcommand {command}"
            elif unknown := set(re.findall(r"--[a-z-]+", rest)) - options_of(command):
                yield f"`{line}`: there is no option {', '.join(sorted(unknown))}"


def wrong_words(page, text):
    prose = re.sub(r"^```.*?^```", "", text, flags=re.MULTILINE | re.DOTALL)
    for target in re.findall(r"\]\(([^)#:]+)[)#]", prose):
        if not (page.parent / target).exists():
            yield f"the link to {target} leads nowhere"
    for target, anchor in re.findall(r"\]\(([^)#:]*)#([^)]+)\)", prose):
        if (linked := page.parent / (target or page.name)).exists() and anchor not in anchors_of(linked):
            yield f"{linked.name} has no heading for #{anchor}"
    for path in re.findall(r"`((?:app|clients|core|docs|resources|tests|ui)/[\w./*-]*)`", prose):
        if not any(ROOT.glob(path.rstrip("/"))) and not (ROOT / f"{path}.h").exists():
            yield f"there is no {path}"
    for entry in re.findall(r"\*\w+ > ([^*]+)\*", prose):
        if any(part not in ENTRIES for part in " ".join(entry.split()).split(" > ")):
            yield f"no menu has {entry}"


def wrong_controls(page, text):
    if page.parent != ROOT / "docs" and page not in ROOT.glob("README*.md"):
        return
    prose = re.sub(r"^```.*?^```|`[^`]*`|\\\*", "", text, flags=re.MULTILINE | re.DOTALL)
    known = LABELS["zh_TW" if page.name == "README.zh-TW.md" else "en"]
    prose = re.sub(r"(?<=\n\n)\*\*[^*]*, [^*]*\*\*", "", prose)
    for _, name in re.findall(r"(\*\*?)([^*\s][^*]*)\1", prose):
        parts = " ".join(name.split()).split(" > ")
        if any(known.isdisjoint({part, re.sub(r"(?<= )\S+=\S+", "N", part)}) for part in parts):
            yield f"the window has no text '{name}'"


def commands_of(text, folder):
    """Each line with what it must print."""
    for kind, block in re.findall(r"^```(hw|console)\n(.*?)^```", text, re.MULTILINE | re.DOTALL):
        if kind == "console":
            yield from re.findall(r"^\$ (.*)\n((?:(?!\$ ).*\n)*)", block, re.MULTILINE)
            continue
        name = named[1] if (named := re.match(r"# ([\w-]+\.hw)", block)) else "example.hw"
        (folder / name).write_text(block, encoding="utf-8")
        yield f"./run play {name}", "..."


def wrong_commands(text, folder):
    for name in ("resources", "core", "tests"):
        (folder / name).symlink_to(ROOT / name)
    # The real ./run builds the program and then does the same.
    (folder / "run").write_text(f'#!/bin/sh\nexec {shlex.quote(str(PROGRAM))} "$@"\n', encoding="utf-8")
    (folder / "run").chmod(0o755)
    environment = {**os.environ, "LC_ALL": "C.UTF-8", "PYTHONDONTWRITEBYTECODE": "1"}
    for line, expected in commands_of(text, folder):
        # Files, not pipes: what is left running behind an & keeps them open.
        with tempfile.TemporaryFile("w+") as out, tempfile.TemporaryFile("w+") as err:
            code = subprocess.run(line, shell=True, cwd=folder, env=environment, stdin=subprocess.DEVNULL, stdout=out, stderr=err, timeout=200, check=False).returncode
            out.seek(0), err.seek(0)
            printed = out.read()
            pattern = ".*".join(re.escape(" ".join(part.split())) for part in expected.split("..."))
            if code != 0 or not re.fullmatch(pattern, " ".join(printed.split())):
                yield f"`{line}` ended with {code} and printed\n{printed}{err.read()}"


def keep_pictures(text, folder):
    PICTURES.mkdir(exist_ok=True)
    for name in re.findall(r"\]\(pictures/(\S+\.png)\)", text):
        if (folder / name).exists():
            shutil.copy(folder / name, PICTURES)


def faults_of(page, text):
    with tempfile.TemporaryDirectory() as name:
        faults = list(wrong_commands(text, pathlib.Path(name)))
        if "--pictures" in sys.argv:
            keep_pictures(text, pathlib.Path(name))
    return faults + list(wrong_calls(text)) + list(wrong_words(page, text)) + list(wrong_controls(page, text))


def main():
    planted = "[a](none.md) `core/none.cpp` *File > Fly*\n```hw\nnone\n```\n```console\n$ echo a\nb\n$ false\n$ echo a b c\na ... c\n```\n"
    assert len(faults_of(ROOT / "README.md", planted)) == 7, "what is wrong on purpose is not found"
    right = "**Send\none**, *Your run*, **If broker N died**, **Try acks=all**, `**a**`, _term_\n\n**If so, do this**"
    for name, known in (("docs/window.md", right), ("README.md", right), ("README.zh-TW.md", "**送出一則**")):
        assert not list(wrong_controls(ROOT / name, known)), "a control of the window is not recognized"
        for wrong in ("**Send two**", "*Send two*", "**Send on**", "**Fly a=1**", "**If broker N flew**", "**送出兩則**"):
            assert len(faults_of(ROOT / name, f"{known}\n\n{wrong}")) == 1, f"the planted name {wrong} is not found"
    planted = "[a](#none) `highwater play a.hw` `./run fly` `./run play --fly`\n```sh\n./run serve --exec 'highwater ctl health'\n```\n"
    assert len(faults_of(ROOT / "README.md", planted)) == 5, "a planted wrong command or anchor is not found"
    pages = [ROOT / name for name in sys.argv[1:] if name != "--pictures"] or [
        *sorted(ROOT.glob("docs/**/*.md")), *sorted(ROOT.glob("README*.md")), ROOT / "CONTRIBUTING.md", ROOT / "core/README.md"]
    faults = [f"{page.relative_to(ROOT)}: {fault}" for page in pages for fault in faults_of(page, page.read_text(encoding="utf-8"))]
    print(*faults, f"{len(pages)} pages, {len(faults)} faults", sep="\n")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
