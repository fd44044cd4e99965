"""The core's traces must be behaviours of the model, and wrong ones must not."""

import copy
import re

import core_trace
import scenarios
import spin

# Bounds that no trace reaches.
TODAY = spin.Model(records=250, epochs=24, changes=60, crashes=40, losses=1)
SETUPS = {
    "4.4": ("4.4", TODAY),
    "3.9": ("3.9", TODAY.but(elr=0, losses=0)),
    "unclean": ("4.4", TODAY.but(min_isr=1, unclean=1, losses=0)),
}


def replay(model, views, withheld=0):
    """How many of the views the model can pass through."""
    folder = spin.verifier("replay.pml", model, "-O1", "-DP_REVERSE", "-DVECTORSZ=8192")
    core_trace.write(folder / "trace", views)
    given = {"TRACE": "trace", "WITHHELD": str(withheld)}
    found = spin.search(folder, "-w18", "-m100000", **given)
    reached = len(re.findall(r"^reached: ", found.text, re.M))
    assert not found.errors, f"a promise is broken after view {reached}: {spin.counterexample(folder, **given)[0]}"
    assert reached == len(views) or found.complete, f"the search is not complete:\n{found.text[-1500:]}"
    return reached


def accept(name, model, views):
    reached = replay(model, views)
    assert reached == len(views), f"{spin.WORK / f'trace-{name}.hw'}:{views[reached].line}: no steps lead\nfrom {views[reached - 1]}\nto   {views[reached]}"


def random_trace(setup, seed):
    preset, model = SETUPS[setup]
    topic = f"min.insync.replicas={model.min_isr} unclean.leader.election.enable={'true' if model.unclean else 'false'}"
    return core_trace.play(f"{setup}-{seed}", f"preset={preset} seed={seed} {scenarios.TIMES}", topic, scenarios.at_random(seed, model.losses))


def is_ahead(view):
    """The leader has a record that a member of the ISR has not."""
    return view.leader == 0 and view.isr == 7 and len(view.brokers[0].records) > len(view.brokers[1].records)


def is_out(view):
    """Broker 1 is not in the ISR, and lacks committed records."""
    return view.leader == 0 and view.isr == 5 and view.unfenced == 7 and view.brokers[0].hw > len(view.brokers[1].records)


def has_unconfirmed(view):
    return view.leader == 0 and view.isr == 7 and view.brokers[0].hw < len(view.brokers[1].records)


def put(target, **values):
    vars(target).update(values)


# Name: the first view of which this is true, and what a view after it is made to claim.
DOCTORED = {
    "the leader commits what a member of the ISR lacks": (is_ahead, lambda v: put(v.brokers[0], hw=len(v.brokers[0].records))),
    "a record is acknowledged before it is committed": (is_ahead, lambda v: put(v, acked=v.brokers[0].hw + 1)),
    "the leader drops a record": (is_ahead, lambda v: v.brokers[0].records.pop()),
    "a follower copies another record": (is_ahead, lambda v: v.brokers[1].records.append(2)),
    "a fenced broker stays in the ISR": (is_ahead, lambda v: put(v, unfenced=3)),
    "a follower's high watermark passes the leader's": (has_unconfirmed, lambda v: put(v.brokers[1], hw=v.brokers[0].hw + 1)),
    "a follower cuts what the leader has": (has_unconfirmed, lambda v: v.brokers[1].records.pop()),
    "the leader's high watermark falls": (is_out, lambda v: put(v.brokers[0], hw=v.brokers[0].hw - 1)),
    "a follower that is behind joins the ISR": (is_out, lambda v: put(v, isr=7)),
    "a follower that is behind is elected": (is_out, lambda v: put(v, leader=1, isr=2, unfenced=6)),
    "the ISR falls below its minimum without an ELR": (is_out, lambda v: put(v, isr=1)),
}


def doctor(views, fits, change):
    count = next(number for number, view in enumerate(views, 1) if fits(view))
    false = copy.deepcopy(views[count - 1])
    change(false)
    reached = replay(TODAY, [*views[:count], false])
    assert reached == count, f"{reached} views were passed, and {count} are true"


def old_truncation():
    new, old = (core_trace.play(f"cut-{preset}", f"preset={preset}", "unclean.leader.election.enable=false", scenarios.LEADER_DIES_AT_ONCE)
                for preset in ("3.9", "0.8"))
    model = SETUPS["3.9"][1]
    accept("cut-3.9", model, new)
    reached = replay(model, old)
    assert reached < len(old), "the trace of 0.8 was accepted"
    assert len(old[reached].brokers[2].records) < len(old[reached - 1].brokers[2].records), f"rejected, but not at a cut: {old[reached]}"
    accept("cut-0.8", model.but(flaw="CUT_TO_HW", check="well_formed"), old)


def run(suite, deep):
    accepted = []
    for name, acts in scenarios.BY_HAND.items():
        with suite.case(f"accepted: {name}"):
            views = core_trace.play(name.replace(" ", "-"), scenarios.BY_HAND_TIMES, "min.insync.replicas=2", acts)
            accept(name.replace(" ", "-"), TODAY, views)
            accepted.append((TODAY, views))
    seeds = range(1, 31 if deep else 7)
    for setup, (_, model) in SETUPS.items():
        with suite.case(f"accepted: random faults, {setup}, {len(seeds)} seeds"):
            for seed in seeds:
                views = random_trace(setup, seed)
                accept(f"{setup}-{seed}", model, views)
                accepted.append((model, views))
    elections = sum(one.leader != other.leader for _, views in accepted for one, other in zip(views, views[1:]))
    print(f"    {len(accepted)} traces, {sum(len(views) for _, views in accepted):,} views, {elections} changes of the leader")
    with suite.case("each kind of step that can be seen is needed by a trace"):
        # No view shows a request that was refused: the model may as well not have made it.
        idle = [name for number, name in spin.STEPS.items() if name != "Refuse" and all(replay(model, views, number) == len(views) for model, views in accepted)]
        assert not idle, f"all traces are accepted without {idle}"
    for name, (fits, change) in DOCTORED.items():
        with suite.case(f"rejected: {name}"):
            doctor(core_trace.play("to-be-doctored", scenarios.TIMES, "min.insync.replicas=2", scenarios.TO_BE_DOCTORED), fits, change)
    with suite.case("rejected: preset 0.8, where it cuts to its high watermark; the model with that flaw accepts it"):
        old_truncation()
