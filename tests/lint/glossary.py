"""One word for one thing: docs/glossary.md names words that are taken by mistake, in its table under "Terms to avoid", and no text of the window
has them."""

import pathlib
import re

import lint
import ts_file

PAGE = "docs/glossary.md"
ROW = re.compile(r"^\| ([^|]+) \| (en|zh_TW|zh_CN) \| ([^|]+) \|$", re.M)


def banned(page):
    """[(word, language, what stands there instead)]"""
    _, _, rest = page.partition("## Terms to avoid\n")
    return [(word.strip(), language, instead.strip()) for word, language, instead in ROW.findall(rest.partition("\n## ")[0])]


def has(text, word, language):
    return re.search(rf"(?<![\w.]){re.escape(word)}(?![\w.])", text, re.I) if language == "en" else word in text


def check(root):
    rows = banned(lint.read(root, PAGE))
    if not rows:
        yield f'{PAGE}: has no table "Terms to avoid"'
    for language in ("zh_TW", "zh_CN"):
        name = ts_file.name_of(language)
        if not (pathlib.Path(root) / name).is_file():
            continue
        for message in ts_file.read(lint.read(root, name)).values():
            for word, where, instead in rows:
                # English is the same in both: once is enough.
                texts = [message.source] if where == "en" and language == "zh_TW" else message.forms if where == language else []
                if any(has(text, word, where) for text in texts):
                    yield f'{name}: "{message.source[:60]}" has {word}; the glossary says {instead}'


GLOSSARY = "# Glossary\n\n## Terms to avoid\n\n| word | language | instead |\n|---|---|---|\n| confirmed | en | acknowledged |\n| 分區 | zh_TW | 分割區 |\n"


def ts(source, translation):
    return ('<?xml version="1.0" encoding="utf-8"?>\n<!DOCTYPE TS>\n<TS version="2.1" language="zh_TW">\n<context>\n    <name>A</name>\n    <message>\n'
            f"        <source>{source}</source>\n        <translation>{translation}</translation>\n    </message>\n</context>\n</TS>\n")


PLANTED = {
    "resources/translations/highwater_zh_TW.ts": (ts("It is confirmed", "分區"), 2),
}
CLEAN = {
    PAGE: GLOSSARY,
    "resources/translations/highwater_zh_CN.ts": ts("unconfirmed.records", "分區"),
}

if __name__ == "__main__":
    lint.main(check, PLANTED, CLEAN)
