/*
 * The handoff of one partition among three members: the states of Slot, and the rules of PartitionHandoff.
 *
 * Each member has its own opinion of who the owner is, which may change at any step. Any survey or transfer may fail,
 * and a take may arrive after its sender has given up. Member 2 may pause once, for less than the failover delay: the
 * others then go on without its answers, and list it again when it resumes.
 *
 * A partition moves by an offer, which may arrive at any later time, or after a survey.
 *
 * A holder may release by itself, as after a conflict or an outage, and then acquires its own copy after a survey.
 * For a merge, it waits for no silent member, unless its copy has been asked for meanwhile.
 *
 * An owner that must wait for a silent member may park a copy that was given away. The source then drops its own.
 *
 * With REPLACEMENT, member 1 joins during that pause, and member 0 may leave once it has nothing left. Members 1 and 2 do
 * not know each other until they meet, which they do before their waits end (UnseenHolders and Outages).
 *
 * Checked: there are never two holders, and each holder gets the state of the last release. Splits and crashes, which
 * the promises exclude, are left to the simulator. Each macro in an #ifndef plants a fault.
 */
#define N 3
#define me _pid
#define NOBODY N
#ifndef CHANGES
#define CHANGES 6
#endif

mtype = { NONE, ASKING, TAKING, ACTIVE, DRAINING, RELEASED };

mtype slot[N] = { ACTIVE, NONE, NONE };
byte owner[N];
byte copy[N] = { 1, 0, 0 }; /* the number of handoffs of its copy; 0 for none */
byte taker[N] = NOBODY;
byte asked[N];              /* a bit for each peer that has answered the survey */
byte best[N];               /* the latest copy among the answers, */
byte source[N];             /* who has it, */
bool found[N];              /* and whether that member was working on it */
bool untaken[N];            /* whether nobody had asked for that copy */
bool offered[N];            /* whether it takes an offer */
byte gave[N];               /* a bit for each peer that has first given its copy away, or dropped a parked one, since the survey began */
bool moved[N];              /* whether an answer has said so */
bool parks[N];              /* whether it only parks the copy */
bool granted[N];
bool resumes[N];            /* whether it has released only to merge, and has given its copy to nobody since */
byte latest = 1;
byte changes;
byte pause;                 /* 0 before, 1 during, 2 after */

#ifdef REPLACEMENT
bool met;                   /* whether members 1 and 2 know each other */
#else
bool met = true;
#endif
bool left;                  /* whether member 0 has left */
bool warned;                /* whether member 0 has named member 2 in an offer or answer to member 1 */

#define silent(m) ((m == 2 && pause == 1) || (m == 0 && left) || (m == 1 && pause == 0 && !met))
#define stranger(m) (!met && m + me == 3)
#define answered(m) (m == me || silent(m) || stranger(m) || (asked[me] >> m & 1))
#define mayGoOn (found[me] || (resumes[me] && copy[me] > 0))
#define working(m) (slot[m] == ACTIVE || slot[m] == DRAINING)

inline forget(m) {
    asked[m] = 0; best[m] = 0; source[m] = 0; found[m] = false; granted[m] = false;
    offered[m] = false; gave[m] = 0; moved[m] = false; untaken[m] = false; parks[m] = false
}

inline cancel(m) {
    if
    :: slot[m] == ASKING || slot[m] == TAKING -> slot[m] = (copy[m] > 0 -> RELEASED : NONE)
    :: else
    fi;
    forget(m)
}

#define NEXT ((me + 1) % N)
#define LAST ((me + 2) % N)

inline note(asker, m, moves) {
    gave[asker] = (slot[asker] == ASKING && moves && !(asked[asker] >> m & 1) -> gave[asker] | 1 << m : gave[asker])
}

inline give(m) {
    note(NEXT, m, taker[m] == NOBODY);
    note(LAST, m, taker[m] == NOBODY);
    taker[m] = me;
#ifndef RESUMES_AFTER_GIVING
    resumes[m] = false;
#endif
    slot[m] = (slot[m] == ACTIVE -> DRAINING : slot[m])
}

inline hear(m) {
    warned = warned || (!met && me == 1 && m == 0)
}

inline survey(m) {
    hear(m);
    if
#ifndef NO_RESERVATION
    :: owner[m] == m -> cancel(me)
#endif
#ifndef HIDES_TRANSFER
    :: owner[m] != m && slot[m] == TAKING -> cancel(me)
#endif
    :: else ->
        moved[me] = moved[me] || (gave[me] >> m & 1);
        asked[me] = asked[me] | 1 << m;
        if
        :: copy[m] > best[me] -> best[me] = copy[m]; source[me] = m; found[me] = (slot[m] == ACTIVE);
           untaken[me] = (taker[m] == NOBODY)
        :: else
        fi
    fi
}

inline changeMap(m) {
    changes++;
    owner[me] = m;
#ifndef SURVEY_OUTLIVES_MAP
    if
    :: (slot[me] == TAKING && best[me] > copy[me] && copy[source[me]] == best[me] && owner[source[me]] != source[me]
       && slot[source[me]] != TAKING && taker[source[me]] == NOBODY && !silent(source[me])) -> give(source[me]); cancel(me)
    :: slot[me] == TAKING && (offered[me] || found[me]) /* the transfer goes on */
    :: cancel(me)
    fi
#endif
}

/* Any copy may have been offered before it was given away. */
#define offers(m) (owner[me] == me && !working(me) && slot[me] != TAKING && copy[m] > copy[me] && !stranger(m))

inline accept(m) {
    hear(m);
    forget(me);
    slot[me] = TAKING; offered[me] = true; best[me] = copy[m]; source[me] = m; untaken[me] = true
}

active [N] proctype member() provided (!silent(me)) {
end:
    do
    :: atomic { changes < CHANGES -> if :: changeMap(0) :: changeMap(1) :: changeMap(2) fi }
    :: d_step { owner[me] == me && (slot[me] == NONE || slot[me] == RELEASED) -> slot[me] = ASKING }
    :: d_step { offers(NEXT) -> accept(NEXT) }
    :: d_step { offers(LAST) -> accept(LAST) }
    :: d_step { slot[me] == ASKING && !answered(NEXT) -> survey(NEXT) }
    :: d_step { slot[me] == ASKING && !answered(LAST) -> survey(LAST) }
    :: d_step { slot[me] == ASKING || slot[me] == TAKING -> cancel(me) }
    :: d_step {
        (slot[me] == ASKING && answered(0) && answered(1) && answered(2)
#ifndef MISSES_MOVE
        && (found[me] || !moved[me])
#endif
#ifndef NO_FAILOVER_DELAY
        && (mayGoOn || pause != 1 || stranger(2))
#endif
        && (mayGoOn || met || me == 0 || pause == 0 || left) /* member 0's answer names the stranger */
#ifndef FORGETS_UNSEEN_HOLDER
        && (mayGoOn || !(stranger(2) && warned))
#endif
#ifndef MISSES_SUCCESSOR
        && (mayGoOn || !(stranger(1) && left))
#endif
        ) -> slot[me] = TAKING
       }
    :: d_step {
        (slot[me] == ASKING && answered(0) && answered(1) && answered(2) && (pause == 1 || !met)
        && !found[me] && !moved[me] && best[me] > copy[me] && !untaken[me]) -> slot[me] = TAKING; parks[me] = true
       }
    :: d_step {
        (slot[me] == TAKING && best[me] > copy[me] && !granted[me] && !silent(source[me])
        && copy[source[me]] == best[me] && owner[source[me]] != source[me]
        && slot[source[me]] != TAKING
#ifndef TRUSTS_OLD_OFFER
        && (!offered[me] || taker[source[me]] == NOBODY)
#endif
#ifndef GIVES_TWICE
        && (!untaken[me] || taker[source[me]] == NOBODY || taker[source[me]] == me)
#endif
        ) -> give(source[me]); granted[me] = true
       }
    :: d_step { me == 0 && !met && warned && slot[0] == NONE -> left = true }
    :: d_step { changes < CHANGES && owner[me] == me && slot[me] == ACTIVE -> changes++; slot[me] = DRAINING; resumes[me] = true }
    :: d_step { slot[me] == DRAINING -> slot[me] = RELEASED }
    :: d_step {
        slot[me] == TAKING && parks[me] && granted[me] && (slot[source[me]] != DRAINING || copy[source[me]] != best[me]) ->
        copy[me] = best[me]; slot[me] = RELEASED;
#ifndef PARKS_AS_SOLE_COPY
        taker[me] = source[me];
#endif
        forget(me)
       }
    :: d_step {
        slot[me] == TAKING && !parks[me] && (best[me] <= copy[me] || (granted[me]
#ifndef GIVES_BEFORE_RELEASE
            && (slot[source[me]] != DRAINING || copy[source[me]] != best[me])
#endif
        )) ->
        assert(!working(0) && !working(1) && !working(2));
        assert(best[me] == latest || copy[me] == latest);
        latest++; copy[me] = latest; slot[me] = (owner[me] == me -> ACTIVE : RELEASED); taker[me] = NOBODY;
        resumes[me] = false; forget(me)
       }
    :: d_step {
        (slot[me] == RELEASED && owner[me] != me
#ifndef DROPS_WHEN_GIVEN
        && ((slot[owner[me]] == ACTIVE && copy[owner[me]] > copy[me])
           || (taker[me] != NOBODY && taker[owner[me]] != NOBODY && copy[owner[me]] >= copy[me]
              && (owner[owner[me]] == owner[me] || slot[owner[me]] == TAKING)))
#endif
        ) ->
#ifndef MISSES_PARKING
        note(NEXT, me, slot[owner[me]] != ACTIVE); note(LAST, me, slot[owner[me]] != ACTIVE);
#endif
        slot[me] = NONE; copy[me] = 0; taker[me] = NOBODY
       }
    od
}

inline restart(m) {
    if :: !offered[m] && !(slot[m] == TAKING && found[m]) -> cancel(m) :: else fi
}

active proctype pauses() {
    pause = 1;
    d_step { pause = 2; restart(0); restart(1) };
#ifdef REPLACEMENT
    d_step { met = true; warned = false; restart(1); restart(2) }
#endif
}
