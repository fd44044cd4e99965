/* The controller's part of steps.pml. It has no clock: it may fence a broker that lives, and unfence one that has just died.
 * So who is fenced need not be kept: the members of an ISR with a leader are not, and each other broker may be either at any step.
 * A controlled shutdown does to the partition what fencing does. */

#define SERVING (LEADER == NOBODY -> 0 : ISR)
#define JOINER FIRST(ME.joining)
#define ROOM(elects) (version < CHANGES && (!(elects) || EPOCH < EPOCHS))

/* A request for another ISR counts only if its sender leads and knows the newest decision. */
#define HEARD (LEADER == me && reign[EPOCH].begun && ME.seen == version)
#define MAY_SHRINK (HEARD && !ME.joining && ROOM(false))

/* The request names the broker epoch under which the follower fetched (KIP-903). */
#ifdef FLAW_NO_BROKER_EPOCHS
#define CURRENT true
#else
#define CURRENT (!ME.outdated)
#endif

#define DISTRUSTED (ELR && ME.life == KILLED && HAS(ISR | elr, me))

/* Sets `chosen`; where that is none of `members`, it becomes their only one. */
inline elect(favourite) {
  k = (members -> members : elr) & unfenced;
  chosen = (HAS(k, favourite) -> favourite : FIRST(k));
  if
  :: chosen == NOBODY && ELR && !members && !elr && HAS(unfenced, last_leader) ->
    chosen = last_leader;
    gambled = gambled || losses
  :: else
  fi;
  if
  :: chosen == NOBODY && UNCLEAN && unfenced ->
    chosen = FIRST(unfenced);
    elr = 0;
    gambled = true
  :: else
  fi;
  if
  :: chosen != NOBODY && !HAS(members, chosen) -> members = ONLY(chosen); elr = elr & ~members
  :: !ELR && chosen == NOBODY -> members = ISR  /* without an ELR the last member stays written down */
  :: else
  fi
}

inline decide(wanted, favourite, distrusted) {
  members = wanted;
  unfenced = unfenced | (members & SERVING);
  j = elr;
  elr = (ELR && SIZE(members) < MIN_ISR -> (elr | ISR) & ~members & ~(distrusted) : 0);
  elect(favourite);
  last_leader = (!ELR || chosen != NOBODY -> NOBODY : (ISR -> LEADER : last_leader));
  if
  :: chosen != LEADER || members != ISR || elr != j ->
    decision[version + 1].epoch = EPOCH + (chosen != LEADER);
    version++;
    ISR = members;
    LEADER = chosen
  :: else
  fi
}

inline stand(left) {
  unfenced = ONLY(me);
  decide(left, NOBODY, 0)
}

/* Fetches of an earlier process are marked only where its log has shrunk: otherwise they say what new ones would. */
inline register_anew() {
  if
  :: DISTRUSTED -> decide(ISR & ~ONLY(me), LEADER, ONLY(me))
  :: else
  fi;
  if
  :: ME.damaged ->
    reign[EPOCH].outdated = reign[EPOCH].outdated | (reign[EPOCH].asking & ONLY(me));
    for (k : 0 .. 2) { broker[k].outdated = broker[k].outdated || HAS(broker[k].joining, me) }
  :: else
  fi;
  ME.life = REGISTERED;
  ME.damaged = false;
  ME.seen = version;
  forget_proposal()
}
