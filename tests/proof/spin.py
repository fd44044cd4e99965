"""Makes a verifier of a Promela file, runs it, and reads what it says."""

import dataclasses
import functools
import hashlib
import os
import pathlib
import re
import subprocess

HERE = pathlib.Path(__file__).resolve().parent
WORK = HERE.parents[1] / "build" / "proof"
MEGABYTES = 4000
# Of the processor, not of the clock: other work on the machine must not end a search.
SECONDS = 600
# SPIN numbers the names of an mtype from the last to the first.
STEPS = dict(enumerate(reversed(re.findall(r"\w+", re.search(r"mtype = \{(.*?)\}", (HERE / "state.pml").read_text(), re.S)[1])), 1))


@dataclasses.dataclass(frozen=True)
class Model:
    records: int
    epochs: int
    changes: int
    crashes: int
    losses: int = 0
    min_isr: int = 2
    elr: int = 1
    unclean: int = 0
    flaw: str = ""
    check: str = ""

    def but(self, **changes):
        return dataclasses.replace(self, **changes)

    def defines(self):
        words = [f"-D{name.upper()}={value}" for name, value in vars(self).items() if isinstance(value, int)]
        return words + [f"-DFLAW_{self.flaw}"] * bool(self.flaw) + [f"-DCHECK=check_{self.check}"] * bool(self.check)


@dataclasses.dataclass
class Search:
    text: str
    states: int
    depth: int
    errors: int

    @property
    def complete(self):
        return "Full statespace search" in self.text and not re.search("Search not completed|depth too small|MEMLIM|out of memory", self.text)


def call(words, folder, **environment):
    done = subprocess.run(["prlimit", f"--cpu={SECONDS}", *words], cwd=folder, env=os.environ | environment, capture_output=True, text=True, check=False)
    assert done.returncode == 0, f"{words[0]} ended with {done.returncode} in {folder}:\n{(done.stdout + done.stderr)[-1500:]}"
    return done.stdout


@functools.cache
def verifier(source, model, *options):
    """Its folder. Compiling takes longer than most searches, so it is kept under a name made of all that goes into it."""
    translate = ["spin", *model.defines(), "-a", source]
    compile_it = ["gcc", "-w", "-DSAFETY", "-DNOREDUCE", "-DNOFAIR", f"-DMEMLIM={MEGABYTES}", *options, "-o", "new", "pan.c"]
    texts = {path.name: path.read_text() for path in sorted(HERE.iterdir()) if path.suffix in (".pml", ".inc")}
    folder = WORK / "spin" / hashlib.sha256(repr((translate, compile_it, texts, call(["spin", "-V"], HERE))).encode()).hexdigest()[:12]
    if not (folder / "pan").exists():
        folder.mkdir(parents=True, exist_ok=True)
        for name, text in texts.items():
            (folder / name).write_text(text)
        call(translate, folder)
        call(compile_it, folder)
        (folder / "new").rename(folder / "pan")
    return folder


def search(folder, *options, **environment):
    # -E: a state in which the bounds leave no step is no fault.
    text = call(["./pan", "-E", "-n", *options], folder, **environment)
    found = re.search(r"depth reached (\d+), errors: (\d+)\s+(\S+) states, stored", text)
    assert found, f"the verifier in {folder} gave no result:\n{text[-1500:]}"
    return Search(text, int(float(found[3])), int(found[1]), int(found[2]))


def counterexample(folder, **environment):
    """The promise that the last search found broken, and the steps up to there."""
    text = call(["./pan", "-r", "-S"], folder, **environment)
    broken = re.search(r"broken: (\w+)", text)
    return broken and broken[1], ", ".join(re.findall(r"step: ([A-Z]\w+ \d)", text))
