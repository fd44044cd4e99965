"""Every message id in the sources has an English wording and its translations, and the catalogs hold nothing else."""

import re

import lint
import message_catalog
import translations
from message_catalog import FOLDER

USE = re.compile(r'"((?:\\.|[^"\\\n])*)"_msg')
PLACEHOLDER = re.compile(r"\{(\d)[}|]")
# The console is in English, like Kafka's own tools.
ENGLISH_ONLY = ("console.", "help.")


def used_ids(root):
    used = {}
    for name in lint.files(root):
        if name.startswith(("core/", "ui/", "app/")) and name.endswith(lint.CPP):
            for message in USE.findall(lint.code(lint.read(root, name), keep_strings=True)):
                # An id without letters, such as "{0}: {1}", is its own wording.
                if re.search("[A-Za-z]", message):
                    used.setdefault(message, name)
    return used


def check_translation(language, wordings, english):
    for message, source in english.items():
        where = f"{FOLDER}/{language}.txt: {message}"
        if message not in wordings:
            if not message.startswith(ENGLISH_ONLY):
                yield f"{where} is not translated"
            continue
        if set(PLACEHOLDER.findall(wordings[message])) != set(PLACEHOLDER.findall(source)):
            yield f"{where} has other placeholders than the English"
        for character in translations.foreign(language, wordings[message]):
            yield f"{where} has {character}, which belongs to the other script"


def check(root):
    english, problems = message_catalog.read(root, "en")
    yield from problems
    used = used_ids(root)
    for message in sorted(used.keys() - english.keys()):
        yield f"{used[message]}: {message} is not in {FOLDER}/en.txt"
    for message in sorted(english.keys() - used.keys()):
        yield f"{FOLDER}/en.txt: {message} is not used"
    for name in ("zh_TW", "zh_CN"):
        wordings, problems = message_catalog.read(root, name)
        yield from problems
        for message in sorted(wordings.keys() - english.keys()):
            yield f"{FOLDER}/{name}.txt: {message} is not in en.txt"
        yield from check_translation(name, wordings, english)


CLEAN = {
    "core/a.cpp": 'auto a = "broker.up"_msg, b = "console.done"_msg, c = "{0}: {1}"_msg;\n',
    f"{FOLDER}/en.txt": '# comment\nbroker.up = "Broker {0} is up"\nconsole.done = "done"\n',
    f"{FOLDER}/zh_TW.txt": 'broker.up = "broker {0} 已啟動"\n',
    f"{FOLDER}/zh_CN.txt": 'broker.up = "broker {0} 已启动"\n',
}
PLANTED = {
    "core/b.cpp": ('auto a = "broker.down"_msg;\n', 1),
    f"{FOLDER}/en.txt": (CLEAN[f"{FOLDER}/en.txt"] + 'console.unused = "x"\nconsole.done = "again"\nno quotes\n', 3),
    f"{FOLDER}/zh_TW.txt": ('broker.up = "broker 已启動"\n', 2),
    f"{FOLDER}/zh_CN.txt": ('broker.gone = "x"\n', 2),
}

if __name__ == "__main__":
    lint.main(check, PLANTED, CLEAN)
