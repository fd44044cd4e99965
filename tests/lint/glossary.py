"""No text for users has a term from the table "Terms to avoid" in resources/translations/TERMS.md.

No text has a blank after full-width punctuation.
"""

import re

import lint
import message_catalog
import translations
import ts_file

PAGE = "resources/translations/TERMS.md"
TABLE = re.compile(r"^## Terms to avoid\n.*?(?=^## |\Z)", re.M | re.S)
ROW = re.compile(r"^\| ([^|]+) \| (en|zh_TW|zh_CN) \| ([^|]+) \|$", re.M)
TRANSLATIONS = {ts_file.name_of(language): language for language in ts_file.LANGUAGES}
CATALOGS = {f"{message_catalog.FOLDER}/{language}.txt": language for language in ts_file.LANGUAGES}
CODE_BLOCK = re.compile(r"^ *```.*?^ *```", re.M | re.S)
CODE_OR_LINK = re.compile(r"`[^`]*`|\]\([^)]*\)")
# A lesson may tie another author's term to ours, with "also translated as".
OTHER_TRANSLATION = re.compile("也譯作「[^」]+」|也译作“[^”]+”")
LESSON_TEXT = re.compile(r"^ +(en|zh_TW|zh_CN):(.*(?:\n+ +(?! |(?:en|zh_TW|zh_CN):).*)*)", re.M)
# Adjacent literals are one text. A character literal is matched so that '"' does not start a string.
LITERALS = re.compile(r"""(?<!\w)'(?:\\.|[^'\\\n])+'|R"(\w*)\((?P<raw>.*?)\)\1"|(?P<plain>(?:"(?:\\.|[^"\\\n])*"\s*)+)""", re.S)
# A line break is not such a blank, because Chinese lines are joined without one. Neither is the padding of a table cell.
BLANK_AFTER_MARK = re.compile(r"([。，、：；！？]) +(?=[^\s|])")


def pattern_of(term, language):
    """A term can span lines. An English term must be whole words, and not a part of a name such as a.b or a/b."""
    if language == "en":
        return re.compile(r"(?<![\w./])" + r"\s+".join(map(re.escape, term.split())) + r"(?!\.?\w)", re.I)
    return re.compile(r"\s*".join(map(re.escape, term)))


def banned(page):
    """[(term, language, pattern, replacement)]"""
    return [(term, language, pattern_of(term, language), instead)
            for terms, language, instead in ROW.findall("".join(TABLE.findall(page))) for term in terms.split(", ")]


def without(pattern, text):
    """Replaces each match with a mark. Lines keep their numbers."""
    return pattern.sub(lambda match: "#" + "\n" * match[0].count("\n"), text)


def unescaped(text):
    return re.sub(r"\\[nt]", " ", text)


def line_of(text, position):
    return text.count("\n", 0, position) + 1


# Each of the next five functions yields (line, language, text). A page has no language, because it can mix all three.
def translation_texts(content, language):
    for message in ts_file.read(content).values():
        # The sources are the same in both Chinese files.
        if language == "zh_TW":
            yield None, "en", message.source.replace("&", "")
        for form in message.forms:
            yield None, language, form


def catalog_texts(content, language):
    for number, line in enumerate(content.split("\n"), 1):
        if entry := message_catalog.ENTRY.fullmatch(line):
            yield number, language, unescaped(entry[2])


def lesson_texts(content):
    for match in LESSON_TEXT.finditer(content):
        yield line_of(content, match.start()), match[1], without(OTHER_TRANSLATION, without(CODE_OR_LINK, match[2]))


def literal_texts(content):
    code = lint.code(content, keep_strings=True)
    for match in LITERALS.finditer(code):
        text = match["raw"] or unescaped(re.sub(r'"(\s*)"', r"\1", match["plain"] or ""))
        yield line_of(code, match.start()), "en", text


def page_texts(content):
    yield 1, None, without(CODE_OR_LINK, without(CODE_BLOCK, content))


def texts_of(root, name):
    if name in TRANSLATIONS:
        return translation_texts(lint.read(root, name), TRANSLATIONS[name])
    if name in CATALOGS:
        return catalog_texts(lint.read(root, name), CATALOGS[name])
    if name.startswith(("resources/lessons/", "resources/demos/", "resources/failures/")) and name.endswith(".hw"):
        return lesson_texts(lint.read(root, name))
    if name.startswith("app/") and name.endswith(lint.CPP):
        return literal_texts(lint.read(root, name))
    if name == PAGE:
        return page_texts(without(TABLE, lint.read(root, name)))
    if name.endswith(".md") and (name.startswith("docs/") or "/" not in name):
        return page_texts(lint.read(root, name))
    return ()


def applies(term, term_language, text_language):
    if text_language is not None or term_language == "en":
        return text_language in (None, term_language)
    # A page may have 消息, which is written alike in both scripts and is wrong in only one.
    return any(translations.foreign("zh_CN" if term_language == "zh_TW" else "zh_TW", term))


def place_of(name: str, line: int | None, text: str, position: int) -> str:
    return f'{name}: "{text[:60]}"' if line is None else f"{name}:{line + line_of(text, position) - 1}:"


def check(root):
    rows = banned(lint.read(root, PAGE))
    if not rows:
        yield f'{PAGE}: has no table "Terms to avoid"'
    for name in lint.files(root):
        for line, language, text in texts_of(root, name):
            for term, where, pattern, instead in rows:
                for match in pattern.finditer(text) if applies(term, where, language) else ():
                    yield f'{place_of(name, line, text, match.start())} has "{term}"; the glossary says "{instead}"'
            for match in BLANK_AFTER_MARK.finditer(text):
                yield f'{place_of(name, line, text, match.start())} has a blank after "{match[1]}"'


GLOSSARY = ("# Glossary\n\n## Terms to avoid\n\n| word | language | instead |\n|---|---|---|\n| confirmed | en | acknowledged |\n"
            "| in step | en | in sync |\n| 分區, 消息 | zh_TW | 分割區 |\n| 纪元 | zh_CN | epoch |\n")


def ts(source, translation):
    return ('<?xml version="1.0" encoding="utf-8"?>\n<!DOCTYPE TS>\n<TS version="2.1" language="zh_TW">\n<context>\n    <name>A</name>\n    <message>\n'
            f"        <source>{source}</source>\n        <translation>{translation}</translation>\n    </message>\n</context>\n</TS>\n")


PLANTED = {
    "resources/translations/highwater_en.ts": (ts("%n record(s)", "%n confirmed"), 1),
    "resources/translations/highwater_zh_TW.ts": (ts("It is confirmed.", "分區"), 2),
    "resources/translations/highwater_zh_CN.ts": (ts("epoch", "纪元。 %1"), 2),
    "resources/messages/en.txt": ('a.b = "Broker {0} is\\nin step"\n', 1),
    "resources/messages/zh_TW.txt": ('a.b = "消息。 {0}"\n', 2),
    "resources/messages/zh_CN.txt": ('a.b = "纪元"\n', 1),
    "resources/lessons/b.hw": ("@step\n  en: It is in\n    step.\n\n    Confirmed.\n  zh_TW: 分\n    區\n  zh_CN: 纪元\n", 4),
    "resources/demos/b.hw": ("@step\n  zh_TW: 離線。 Leader 在分區\n  zh_CN: 离线， `a`\n", 3),
    "resources/failures/b.hw": ("@step\n  zh_CN: 离线。 {lost a} 条\n", 1),
    "README.zh-TW.md": ("離線。 Leader\n", 1),
    "app/b.cpp": ('char q = \'"\'; auto a = "is in "\n  "step", b = R"(\nconfirmed\n)";\n', 2),
    "README.md": ("`a` is in\nstep with `b`.\n", 1),
    "docs/b.md": ("```\na\n```\nConfirmed. 分區, 纪元\n", 3),
    PAGE: (GLOSSARY + "\n## Next\n\nIt is confirmed.\n", 1),
}
CLEAN = {
    PAGE: GLOSSARY,
    "resources/translations/highwater_zh_CN.ts": ts("unconfirmed.records", "分區"),
    "resources/messages/en.txt": '# confirmed\nconfirmed = "confirmed.records, a/confirmed, in steps"\n',
    "resources/messages/en-0.1.0.txt": 'confirmed = "in step"\n',
    "resources/lessons/a.hw": "@step\n  en: `confirmed`\n  zh_TW: 訊息也譯作「消息」\n  zh_CN: 消息\n\nledger\n----\nconfirmed 1\n",
    "resources/demos/a.hw": "@step\n  zh_TW: 離線。\n    Leader 故障。`a` 離線。\n",
    "docs/c.md": "| 離線。 | 离线。 |\n",
    "app/a.cpp": '// "confirmed"\nauto a = "a", confirmed = "b";\n',
    "docs/a.md": "`in step` [a](b/confirmed)\n```\nconfirmed\n```\n消息\n",
}

if __name__ == "__main__":
    lint.main(check, PLANTED, CLEAN)
