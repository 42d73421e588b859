/*
 * Two lists of voters in one pool: a model of ListGuard.java for Spin. LeaseModelTest runs it.
 *
 * leases.pml shows that one list grants a lease once. This model shows that the votes of two lists never run at the same
 * time. Voters 0 and 1 name one list, and voter 2 the other. All know of each other.
 *
 * An answer may be lost, or be read at any moment of its round. A round spans at most one tick. A voter may stand down at
 * any moment, as in a restart, while its votes run on.
 *
 * A fourth member names the list of voter 2, does not vote, and holds that list's lease. Voters 0 and 1 need no answer
 * from it, unless its term is longer than theirs (LONGER_TERM). Every other macro that is tested below plants a fault.
 */

#define TERM 2
#ifdef FOLLOWS_AT_ONCE
#define FOLLOW_AFTER 0
#else
#define FOLLOW_AFTER 3
#endif

#if defined(LONGER_TERM) || defined(IGNORES_LONGER_TERM)
#define TERM_OF(v) (TERM + LIST(v))
#else
#define TERM_OF(v) TERM
#endif

#ifdef LONGER_TERM
#define NON_VOTER_YIELDS (_pid == 2 || votesLeft[1] == 0)
#else
#define NON_VOTER_YIELDS true
#endif

#define ASIDE 0
#define CONTENDING 1
#define ADMITTED 2

byte standing[3];
byte age[3];        /* ticks since it began to contend */
byte waitLeft[3];   /* 0 until a round is clear, else 1 + the ticks that it still waits */
byte roundLeft[3];
byte answers[3];    /* one bit for each rival that stands aside, and for a fellow that votes */
byte votesLeft[2];  /* by list: ticks until its last vote ends */

#define LIST(v) ((v) / 2)
#define RIVALS (_pid == 2 -> 3 : 4)
#define FELLOWS (_pid == 2 -> 0 : 3)

#if defined(SILENCE_IS_CONSENT)
#define YIELDS(v) true
#elif defined(IGNORES_CONTENDERS)
#define YIELDS(v) (standing[v] != ADMITTED)
#else
#define YIELDS(v) (standing[v] == ASIDE)
#endif

#ifdef NO_WAIT_FOR_OLD_VOTES
#define WAIT 1
#else
#define WAIT (TERM_OF(_pid) + 1)
#endif

#define HEAR(v) \
    :: d_step { roundLeft[_pid] > 0 && (LIST(v) == LIST(_pid) -> standing[v] == ADMITTED : YIELDS(v)) -> \
                answers[_pid] = answers[_pid] | 1 << v }

inline become(what) {
    standing[_pid] = what; age[_pid] = 0; waitLeft[_pid] = 0; roundLeft[_pid] = 0; answers[_pid] = 0
}

active [3] proctype voter() {
    do
    :: d_step { become(ASIDE) }
    :: d_step { standing[_pid] != CONTENDING -> become(CONTENDING) }
    :: d_step { standing[_pid] == CONTENDING -> roundLeft[_pid] = 2; answers[_pid] = 0 }
    HEAR(0)
    HEAR(1)
    HEAR(2)
    :: d_step { (answers[_pid] & RIVALS) == RIVALS && waitLeft[_pid] == 0 -> waitLeft[_pid] = WAIT }
    :: d_step { waitLeft[_pid] == 1 && NON_VOTER_YIELDS -> become(ADMITTED) }
    :: d_step { (answers[_pid] & FELLOWS) != 0 && age[_pid] >= FOLLOW_AFTER -> become(ADMITTED) }
    :: d_step { standing[_pid] == ADMITTED -> assert(votesLeft[1 - LIST(_pid)] == 0); votesLeft[LIST(_pid)] = TERM_OF(_pid) }
    od
}

#define LESS(x, least) x = (x > least -> x - 1 : x)

inline tick(v) {
    age[v] = (standing[v] == CONTENDING && age[v] < FOLLOW_AFTER -> age[v] + 1 : age[v]);
    LESS(waitLeft[v], 1);
    LESS(roundLeft[v], 0);
    answers[v] = (roundLeft[v] > 0 -> answers[v] : 0)
}

active proctype time() {
    do
    :: d_step { tick(0); tick(1); tick(2); LESS(votesLeft[0], 0); LESS(votesLeft[1], 0) }
    od
}
