"""What README and the pages of docs/ say is tried: docs_test.py [--pictures]

```hw       is played; if its first line is `# NAME.hw`, later commands of the page have it as that file
```console  each `$ line` is run by the shell, must succeed, and prints what stands below it; ... stands for anything
Links lead somewhere, paths of the source tree are there, and *Menu > Entry* is an entry of the window.
--pictures keeps what the commands painted, as docs/pictures, and joins the frames of the tour (with ImageMagick).
"""

import html
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

ROOT = pathlib.Path(__file__).resolve().parents[2]
PROGRAMS = pathlib.Path(os.environ["HIGHWATER_PROGRAM"]).resolve().parent
PICTURES = ROOT / "docs" / "pictures"
ENTRIES = {html.unescape(text).replace("&", "").rstrip("…")
           for text in re.findall(r"<source>(.*)</source>", (ROOT / "resources/translations/highwater_zh_TW.ts").read_text(encoding="utf-8"))}


def wrong_words(page, text):
    prose = re.sub(r"^```.*?^```", "", text, flags=re.MULTILINE | re.DOTALL)
    for target in re.findall(r"\]\(([^)#:]+)[)#]", prose):
        if not (page.parent / target).exists():
            yield f"the link to {target} leads nowhere"
    for path in re.findall(r"`((?:app|clients|core|docs|resources|tests|ui)/[\w./*-]*)`", prose):
        if not any(ROOT.glob(path.rstrip("/"))) and not (ROOT / f"{path}.h").exists():
            yield f"there is no {path}"
    for entry in re.findall(r"\*\w+ > ([^*]+)\*", prose):
        if " ".join(entry.split()) not in ENTRIES:
            yield f"no menu has {entry}"


def commands_of(text, folder):
    """Each line with what it must print."""
    for kind, block in re.findall(r"^```(hw|console)\n(.*?)^```", text, re.MULTILINE | re.DOTALL):
        if kind == "console":
            yield from re.findall(r"^\$ (.*)\n((?:(?!\$ ).*\n)*)", block, re.MULTILINE)
            continue
        name = named[1] if (named := re.match(r"# ([\w-]+\.hw)", block)) else "example.hw"
        (folder / name).write_text(block, encoding="utf-8")
        yield f"highwater play {name}", "..."


def wrong_commands(text, folder):
    for name in ("resources", "core", "tests"):
        (folder / name).symlink_to(ROOT / name)
    environment = {**os.environ, "PATH": f"{PROGRAMS}{os.pathsep}{os.environ['PATH']}", "LC_ALL": "C.UTF-8", "PYTHONDONTWRITEBYTECODE": "1"}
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
    frames = [word for name, caption in re.findall(r"--out (tour-\d+\.png) +# (.*)", text)
              for word in ("(", name, "-background", "#20242c", "-gravity", "south", "-splice", "0x56", "-fill", "white", "-font", "DejaVu-Sans", "-pointsize", "26",
                           "-annotate", "+0+13", caption, ")")]
    if frames:
        subprocess.run(["convert", "-delay", "350", *frames, "+dither", "-layers", "optimize", PICTURES / "tour.gif"], cwd=folder, check=True)


def faults_of(page, text):
    with tempfile.TemporaryDirectory() as name:
        faults = list(wrong_commands(text, pathlib.Path(name)))
        if sys.argv[1:] == ["--pictures"]:
            keep_pictures(text, pathlib.Path(name))
    return faults + list(wrong_words(page, text))


def main():
    planted = "[a](none.md) `core/none.cpp` *File > Fly*\n```hw\nnone\n```\n```console\n$ echo a\nb\n$ false\n$ echo a b c\na ... c\n```\n"
    assert len(faults_of(ROOT / "README.md", planted)) == 6, "what is wrong on purpose is not found"
    pages = [*sorted(ROOT.glob("docs/*.md")), ROOT / "README.md"]
    faults = [f"{page.relative_to(ROOT)}: {fault}" for page in pages for fault in faults_of(page, page.read_text(encoding="utf-8"))]
    guide = (ROOT / "docs/lessons.md").read_text(encoding="utf-8")
    for lesson in sorted(ROOT.glob("resources/lessons/*.hw")):
        title = re.search(r"@lesson\n +en: (.*)", lesson.read_text(encoding="utf-8"))[1]
        if f"| {int(lesson.name[:2])} | {title} |" not in guide:
            faults.append(f"docs/lessons.md lacks {lesson.name}: {title}")
    print(*faults, f"{len(pages)} pages, {len(faults)} faults", sep="\n")
    return 1 if faults else 0


if __name__ == "__main__":
    sys.exit(main())
