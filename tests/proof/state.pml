/* One partition on three brokers: what there is, and what must always hold of it. The steps stand in steps.pml.
 *
 * spin.py gives the bounds (RECORDS, EPOCHS, CHANGES, CRASHES, LOSSES), the settings (MIN_ISR, ELR, UNCLEAN) and at most one FLAW_*.
 * Epochs count from 1, so that 0 can mean "none". Sets of brokers are bits. */

#define NOBODY 3
#define ONLY(b) (1 << (b))
#define HAS(set, b) (((set) >> (b)) & 1)
#define SIZE(set) (HAS(set, 0) + HAS(set, 1) + HAS(set, 2))
#define FIRST(set) (HAS(set, 0) -> 0 : (HAS(set, 1) -> 1 : (HAS(set, 2) -> 2 : NOBODY)))
#define LESSER(x, y) ((x) < (y) -> (x) : (y))

#define REGISTERED 0
#define STOPPED 1
#define KILLED 2

/* A record is its epoch: an epoch has one leader, who only appends, so offset and epoch name one record. */
typedef Broker {
  byte record[RECORDS];
  byte leo;
  byte hw;
  byte newest;      /* the log's last epoch, which may have no record */
  byte epoch;       /* in which it believes to be; 0 until a new process has heard of the partition */
  byte seen;        /* the newest decision of the controller that it knows */
  byte life;
  byte joining;     /* whom it has asked the controller to add to the ISR */
  bit outdated;     /* that request rests on a fetch from before a power loss */
  bit damaged       /* it has lost records, and has not registered since */
}

/* What was said within one epoch. It stands for the network: it outlasts who said it, and is heard at any later time, in part, or never. */
typedef Reign {
  byte leader;
  byte record[RECORDS];
  byte leo;
  byte hw;
  byte base;        /* where the epoch began in the leader's log */
  byte offset[3];   /* each follower's newest fetch ... */
  byte newest[3];   /* ... and the epoch that it names */
  unsigned asking : 3;
  unsigned fitting : 3;   /* whose fetch the leader takes as a part of its own log */
  unsigned outdated : 3;  /* whose fetch is from before a power loss */
  bit begun
}

typedef Decision {
  byte epoch;
  byte isr
}

Broker broker[3];
Reign reign[EPOCHS + 1];
Decision decision[CHANGES + 1];
byte version;       /* Kafka's partition epoch */
byte elr;
byte last_leader = NOBODY;

#define EPOCH decision[version].epoch
#define ISR decision[version].isr
#define LEADER reign[EPOCH].leader

/* No step of the protocol reads these: they serve the bounds and the promises. */
byte written, crashes, losses;
byte acked[RECORDS];
bit overwritten;    /* two records were acknowledged at one offset */
bit gambled;        /* a leader was elected of whom Kafka promises nothing */

/* They live within one step, and are 0 between steps. */
byte i, j, k, upto, common, members, unfenced, chosen, news;
bit holds;
mtype kind;

/* Broker 0 leads, and the others have begun to fetch. */
inline begin() {
  EPOCH = 1; ISR = 7;
  broker[0].epoch = 1; broker[1].epoch = 1; broker[2].epoch = 1;
  broker[0].newest = 1;
  reign[1].begun = true; reign[1].asking = 6; reign[1].fitting = 6
}

#ifdef FLAW_TRUST_UNCLEAN
#define PROMISED true
#else
#define PROMISED (!gambled)
#endif

#define promise(name) if :: !holds -> printf("broken: "); printm(name); printf("\n"); assert(false) :: else fi; holds = true

mtype = { Append, Commit, Propose, Truncate, Copy, RaiseHw, LowerHw, FetchAnew, Stop, Kill, Lose, Learn,
          Fence, Replace, Elect, Register, Prefer, Expand, Refuse, Shrink }
mtype = { nothing_lost, committed_alike, candidates_complete, same_past, well_formed }

inline has_acked(b) {
  for (k : 0 .. RECORDS - 1) { holds = holds && (!acked[k] || broker[b].record[k] == acked[k]) }
}

/* Whoever leads the newest epoch has each acknowledged record at its offset. */
inline check_nothing_lost() {
  holds = !(PROMISED && overwritten);
  if
  :: PROMISED && LEADER != NOBODY && broker[LEADER].epoch == EPOCH -> has_acked(LEADER)
  :: else
  fi;
  promise(nothing_lost)
}

/* Two logs are the same below the lower of their high watermarks. */
inline check_committed_alike() {
  for (i : 0 .. 2) {
    j = (i + 1) % 3;
    for (k : 1 .. LESSER(broker[i].hw, broker[j].hw)) { holds = holds && (!PROMISED || broker[i].record[k - 1] == broker[j].record[k - 1]) }
  }
  promise(committed_alike)
}

/* Whoever may be elected has them too. A damaged broker cannot lead before it registers, and that ends its claim. */
inline check_candidates_complete() {
  for (i : 0 .. 2) {
    if
    :: PROMISED && HAS(ISR | elr, i) && !broker[i].damaged -> has_acked(i)
    :: else
    fi
  }
  promise(candidates_complete)
}

/* Two logs that share a record share all before it, also after an unclean election. */
inline check_same_past() {
  for (i : 0 .. 2) {
    j = (i + 1) % 3;
    for (k : 1 .. LESSER(broker[i].leo, broker[j].leo) - 1) {
      holds = holds && (broker[i].record[k] != broker[j].record[k] || broker[i].record[k - 1] == broker[j].record[k - 1])
    }
  }
  promise(same_past)
}

inline check_well_formed() {
  holds = !(ISR & elr) && (LEADER == NOBODY || HAS(ISR, LEADER));
  for (i : 0 .. 2) { holds = holds && broker[i].hw <= broker[i].leo }
  promise(well_formed)
}

/* CHECK names a single promise, so that a flaw is followed up to its harm and not only to its first sign. */
inline check() {
  holds = true;
#ifdef CHECK
  CHECK();
#else
  check_nothing_lost();
  check_committed_alike();
  check_candidates_complete();
  check_same_past();
  check_well_formed();
#endif
}

#define DEAF 255
#define MAY_HEAR(b, e) (broker[b].epoch == (e) || broker[b].seen != DEAF && decision[broker[b].seen].epoch <= (e))

inline tidy_reign() {
  members = MAY_HEAR(0, i) | MAY_HEAR(1, i) << 1 | MAY_HEAR(2, i) << 2;
  if
  :: !HAS(members, reign[i].leader) ->
    for (k : 0 .. 2) { reign[i].offset[k] = 0; reign[i].newest[k] = 0 }
    reign[i].asking = 0;
    reign[i].fitting = reign[i].fitting & members;
    reign[i].outdated = reign[i].outdated & members
  :: else
  fi;
  if
  :: !members ->
    for (k : 1 .. reign[i].leo) { reign[i].record[k - 1] = 0 }
    reign[i].leader = NOBODY; reign[i].leo = 0; reign[i].hw = 0; reign[i].base = 0; reign[i].begun = false
  :: else
  fi
}

/* States that differ only in what nobody can hear any more are one state. */
inline tidy() {
  for (i : 0 .. 2) {
    if
    :: broker[i].life != REGISTERED && !broker[i].epoch && (i != LEADER || broker[i].seen != version) ->
      broker[i].seen = DEAF; broker[i].joining = 0; broker[i].outdated = 0
    :: else
    fi
  }
  for (i : 1 .. EPOCH - 1) { tidy_reign() }
  /* An old ISR is read by its leader alone. */
  j = LESSER(broker[0].seen, LESSER(broker[1].seen, broker[2].seen));
  for (i : 0 .. version - 1) {
    k = reign[decision[i].epoch].leader;
    if
    :: i < j -> decision[i].epoch = 0; decision[i].isr = 0
    :: i >= j && (k == NOBODY || broker[k].seen > i) -> decision[i].isr = 0
    :: else
    fi
  }
  i = 0; j = 0; k = 0; upto = 0; common = 0; members = 0; unfenced = 0; chosen = 0; news = 0; holds = 0
}
