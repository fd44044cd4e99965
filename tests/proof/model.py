"""Complete searches of the model: the protocol keeps its promises, and each known flaw breaks one."""

import re

import spin
from spin import Model

TWO_RECORDS = Model(records=2, epochs=3, changes=3, crashes=1)
POWER_LOSS = Model(records=1, epochs=3, changes=4, crashes=1, losses=1)
UNCLEAN = Model(records=2, epochs=3, changes=3, crashes=0, min_isr=1, elr=0, unclean=1)
ONE_ELECTION = UNCLEAN.but(records=3, epochs=2, changes=2)

SOUND = {"two records": TWO_RECORDS, "a power loss": POWER_LOSS, "no ELR, min ISR 1, unclean elections": UNCLEAN, "the same, three records": ONE_ELECTION}
DEEP = {
    "three records": Model(records=3, epochs=3, changes=3, crashes=0),
    "two records and a power loss": TWO_RECORDS.but(losses=1),
    "four epochs, unclean elections": UNCLEAN.but(epochs=4),
    "two crashes": POWER_LOSS.but(crashes=2),
}

# Each is a sound model with one thing changed, so that thing is to blame.
FLAWED = {
    "acks=1": TWO_RECORDS.but(flaw="ACKS_1", check="nothing_lost"),
    "an unclean election": UNCLEAN.but(flaw="TRUST_UNCLEAN", check="nothing_lost"),
    "cutting to the high watermark loses": TWO_RECORDS.but(flaw="CUT_TO_HW", check="nothing_lost"),
    "cutting to the high watermark lets logs differ": TWO_RECORDS.but(flaw="CUT_TO_HW", check="committed_alike"),
    "cutting to the high watermark mixes two logs": ONE_ELECTION.but(flaw="CUT_TO_HW", check="same_past"),
    "not waiting for who joins the ISR": POWER_LOSS.but(flaw="IGNORE_JOINING", check="nothing_lost"),
    "joining at a new leader's high watermark": POWER_LOSS.but(flaw="JOIN_AT_HW", check="candidates_complete"),
    "committing below min ISR": POWER_LOSS.but(flaw="COMMIT_BELOW_MIN_ISR", check="nothing_lost"),
    "joining without a broker epoch": POWER_LOSS.but(flaw="NO_BROKER_EPOCHS", check="nothing_lost"),
    "a power loss without ELR": POWER_LOSS.but(elr=0, check="nothing_lost"),
}


def prove(model):
    """The kinds of steps that were taken."""
    folder = spin.verifier("explore.pml", model, "-O2")
    found = spin.search(folder, "-w24")
    assert not found.errors, "%s is broken after: %s" % spin.counterexample(folder)
    assert found.complete, f"the search is not complete:\n{found.text[-1500:]}"
    print(f"    {found.states:,} states, depth {found.depth}: {' '.join(word[2:] for word in model.defines())}")
    return {int(number) for number in re.findall(r"taken: (\d+)", found.text)}


def refute(model):
    folder = spin.verifier("explore.pml", model, "-Og")
    found = spin.search(folder, "-w22")
    assert found.errors, f"no counterexample in {found.states:,} states"
    broken, steps = spin.counterexample(folder)
    assert broken == model.check, f"another error than {model.check}:\n{found.text[:1000]}"
    (spin.WORK / f"counterexample-{model.flaw or 'NO_ELR'}-{broken}.txt").write_text(steps.replace(", ", "\n") + "\n")
    print(f"    {broken} is broken after {steps.count(',') + 1} steps")


def run(suite, deep):
    taken = set()
    for name, model in (SOUND | DEEP if deep else SOUND).items():
        with suite.case(f"all promises hold: {name}"):
            taken |= prove(model)
    with suite.case("the bounds leave room for each kind of step"):
        assert taken == set(spin.STEPS), f"never taken: {[spin.STEPS[number] for number in set(spin.STEPS) - taken]}"
    with suite.case("a search that is cut short does not count as complete"):
        found = spin.search(spin.verifier("explore.pml", TWO_RECORDS, "-O2"), "-m12", "-w18")
        assert not found.errors and not found.complete
    for name, model in FLAWED.items():
        with suite.case(f"counterexample: {name}"):
            refute(model)
