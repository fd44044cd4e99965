/* The replication protocol. explore.pml and replay.pml both run these steps; they only narrow when one is ALLOWED and who
 * MAY_BE_FENCED or MAY_BE_UNFENCED, and take notes AFTER it. */

#define ME broker[me]
#define MINE reign[ME.epoch]
#define MY_ISR decision[ME.seen].isr
#define LEADS (ME.epoch && MINE.leader == me)
#define FOLLOWS (ME.epoch && MINE.leader != me && MINE.leader != NOBODY)
#define ANSWERED (FOLLOWS && MINE.begun && !HAS(MINE.outdated, me))
#define IN_STEP (ANSWERED && HAS(MINE.fitting, me))
#define REACHED(f, at) (HAS(MINE.fitting, f) && MINE.offset[f] >= (at))
#define IS_DEAD (ME.life == KILLED && !ME.epoch)
#define NEXT ((me + 1) % 3)
#define THIRD ((me + 2) % 3)

/* --- logs and fetches --- */

inline cut_to(at) {
  do
  :: ME.leo > at -> ME.leo--; ME.record[ME.leo] = 0
  :: else -> break
  od;
  ME.hw = LESSER(ME.hw, ME.leo);
  ME.newest = (ME.leo -> ME.record[ME.leo - 1] : 0)
}

/* The leader's largest epoch up to `named` (common), and where that ends in its log (upto): KIP-101, KIP-279. */
inline look_up(named) {
  upto = 0;
  do
  :: upto < MINE.leo && MINE.record[upto] <= named -> upto++
  :: else -> break
  od;
  common = (upto -> MINE.record[upto - 1] : named)
}

inline judge_fetch(f) {
#ifdef FLAW_CUT_TO_HW
  upto = MINE.leo; common = MINE.newest[f];
#else
  look_up(MINE.newest[f]);
#endif
  if
  :: MINE.begun && HAS(MINE.asking, f) && common == MINE.newest[f] && upto >= MINE.offset[f] -> MINE.fitting = MINE.fitting | ONLY(f)
  :: else -> MINE.fitting = MINE.fitting & ~ONLY(f)
  fi
}

inline fetch() {
  MINE.asking = MINE.asking | ONLY(me);
  MINE.outdated = MINE.outdated & ~ONLY(me);
  MINE.offset[me] = ME.leo;
  MINE.newest[me] = ME.newest;
  judge_fetch(me)
}

inline truncate() {
#ifdef FLAW_CUT_TO_HW
  upto = MINE.leo;
#else
  look_up(ME.newest);
  upto = LESSER(upto, ME.leo);
  do
  :: upto && ME.record[upto - 1] > common -> upto--
  :: else -> break
  od;
#endif
  cut_to(upto);
  fetch()
}

inline copy() {
  ME.newest = MINE.record[ME.leo];
  ME.record[ME.leo] = ME.newest;
  ME.leo++;
  fetch()
}

/* --- the leader --- */

inline acknowledge(at) {
  overwritten = overwritten || (acked[at] && acked[at] != ME.record[at]);
  acked[at] = ME.record[at]
}

/* Also below min ISR: there producers with acks=1 still write. */
inline append() {
  ME.record[ME.leo] = ME.epoch;
  MINE.record[ME.leo] = ME.epoch;
#ifdef FLAW_ACKS_1
  acknowledge(ME.leo);
#endif
  ME.leo++;
  MINE.leo++;
  written++
}

/* Who was asked for may be in the ISR already (KIP-497). */
#ifdef FLAW_IGNORE_JOINING
#define AWAITED MY_ISR
#else
#define AWAITED (MY_ISR | ME.joining)
#endif

/* Members of the ELR stay complete because nothing is committed without them (KIP-966). */
#ifdef FLAW_COMMIT_BELOW_MIN_ISR
#define ENOUGH true
#else
#define ENOUGH (SIZE(MY_ISR) >= MIN_ISR)
#endif

#define CONFIRMED(f) (!HAS(AWAITED, f) || REACHED(f, ME.hw + 1))

inline commit() {
  acknowledge(ME.hw);
  ME.hw++;
  MINE.hw = ME.hw
}

/* A new leader's high watermark may be behind what the one before it has committed. */
#ifdef FLAW_JOIN_AT_HW
#define CAUGHT_UP(f) REACHED(f, ME.hw)
#else
#define CAUGHT_UP(f) (REACHED(f, ME.hw) && REACHED(f, MINE.base))
#endif

#define MAY_PROPOSE(f) (LEADS && !ME.joining && !HAS(MY_ISR, f) && CAUGHT_UP(f))

inline propose(f) {
  ME.joining = ONLY(f);
  ME.outdated = HAS(MINE.outdated, f)
}

inline forget_proposal() {
  ME.joining = 0;
  ME.outdated = 0
}

/* --- a broker's life --- */

/* Of later decisions within an epoch only its leader takes notice. */
#define IS_NEWS(v) (reign[decision[v].epoch].leader == me || (v) == ME.seen || decision[v].epoch != decision[(v) - 1].epoch)

inline learn() {
  ME.seen = news;
  ME.epoch = decision[news].epoch;
  forget_proposal();
  if
  :: LEADS && !MINE.begun ->
    MINE.begun = true;
    for (k : 1 .. ME.leo) { MINE.record[k - 1] = ME.record[k - 1] }
    MINE.leo = ME.leo; MINE.base = ME.leo; MINE.hw = ME.hw;
    ME.newest = ME.epoch;
    judge_fetch(NEXT);
    judge_fetch(THIRD)
  :: FOLLOWS && !HAS(MINE.outdated, me) ->
#ifdef FLAW_CUT_TO_HW
    cut_to(ME.hw);
#endif
    fetch()
  :: else
  fi
}

/* `seen` and `joining` stay: what it has asked of the controller may still arrive. */
inline end_process(how) {
  ME.life = how;
  ME.epoch = 0;
  crashes++
}

inline lose_record() {
  losses = losses + !ME.damaged;
  ME.damaged = true;
  upto = ME.leo - 1;
  cut_to(upto)
}

#include "controller.pml"

#define STEP(name, guard, action) d_step { ALLOWED(name) && (guard) -> kind = name; action }

/* All that a broker does, and that the controller does about it. No step has to be taken, so each may come as late as it likes. */
inline step() {
  if
  :: STEP(Append, LEADS && written < RECORDS, append())
  :: STEP(Commit, LEADS && ME.hw < ME.leo && ENOUGH && CONFIRMED(NEXT) && CONFIRMED(THIRD), commit())
  :: STEP(Propose, MAY_PROPOSE(NEXT), propose(NEXT))
  :: STEP(Propose, MAY_PROPOSE(THIRD), propose(THIRD))

  :: STEP(Truncate, ANSWERED && !HAS(MINE.fitting, me), truncate())
  :: STEP(Copy, IN_STEP && ME.leo < MINE.leo, copy())
  :: STEP(RaiseHw, IN_STEP && ME.hw < LESSER(ME.leo, MINE.hw), ME.hw++)
  /* To that of a new leader who knows less, or to the last checkpoint. */
  :: STEP(LowerHw, (IN_STEP && ME.hw <= MINE.base || IS_DEAD) && ME.hw, ME.hw--)
  :: STEP(FetchAnew, FOLLOWS && HAS(MINE.outdated, me), fetch())

  :: STEP(Stop, ME.life == REGISTERED && crashes < CRASHES, end_process(STOPPED))
  :: STEP(Kill, ME.life != KILLED && crashes < CRASHES, end_process(KILLED))
  /* A new process follows before it has registered, and can end again before that. */
  :: STEP(Learn, ME.life != REGISTERED && LEADER != me && ME.epoch != EPOCH, news = version; learn())
  :: STEP(Kill, ME.life != REGISTERED && ME.epoch, ME.epoch = 0)
  :: STEP(Lose, IS_DEAD && ME.leo && (ME.damaged || losses < LOSSES), lose_record())

  :: STEP(Fence, HAS(SERVING, me) && MAY_BE_FENCED(me) && ROOM(LEADER == me), decide(ISR & ~ONLY(me), LEADER, 0))
  /* The last of the ISR is fenced, and this one is there to take its place. */
  :: STEP(Replace, SIZE(SERVING) == 1 && LEADER != me && MAY_BE_FENCED(LEADER) && MAY_BE_UNFENCED(me) && ROOM(true), stand(0))
  :: STEP(Elect, LEADER == NOBODY && MAY_BE_UNFENCED(me) && ROOM(true), stand(ISR))
  :: STEP(Register, ME.life != REGISTERED && !HAS(SERVING, me) && (!DISTRUSTED || ROOM(false)), register_anew())
  /* With that the ELR is empty, and the last leader is there. */
  :: STEP(Register, DISTRUSTED && !ISR && elr == ONLY(me) && last_leader != me && MAY_BE_UNFENCED(last_leader) && ROOM(true),
          unfenced = ONLY(last_leader); register_anew())
  :: STEP(Prefer, me == 0 && LEADER != me && HAS(SERVING, me) && ROOM(true), decide(ISR, me, 0))
  :: STEP(Expand, HEARD && ME.joining && CURRENT && MAY_BE_UNFENCED(JOINER) && ROOM(false), decide(ISR | ME.joining, me, 0))
  :: STEP(Refuse, HEARD && ME.joining && (!CURRENT || MAY_BE_FENCED(JOINER)), forget_proposal())
  :: STEP(Shrink, MAY_SHRINK && ISR != ONLY(me), decide(ONLY(me), me, 0))
  :: STEP(Shrink, MAY_SHRINK && ISR == 7, decide(7 - ONLY(NEXT), me, 0))
  :: STEP(Shrink, MAY_SHRINK && ISR == 7, decide(7 - ONLY(THIRD), me, 0))

  /* Any later decision, not always the next or the newest. */
  :: ALLOWED(Learn) && ME.life == REGISTERED && (ME.epoch != EPOCH || LEADS && ME.seen < version) ->
    news = ME.seen + (ME.epoch == decision[ME.seen].epoch);
    do
    :: news < version -> news++
    :: STEP(Learn, IS_NEWS(news), learn()); break
    :: else -> break
    od
  fi
}

proctype steps(byte me) {
  do
  :: atomic { step(); d_step { printf("step: "); printm(kind); printf(" %d\n", me); check(); tidy(); AFTER; kind = 0 } }
  od
}

init {
  atomic { begin(); run steps(0); run steps(1); run steps(2) }
}
