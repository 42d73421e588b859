/*
 * One lease, three voters and two candidates: a model of Voter.java and Candidate.java for Spin. LeaseModelTest runs it.
 *
 *     spin -a leases.pml && cc -O1 -DSAFETY -o pan pan.c && ./pan -m1000000             no two holders
 *     spin -DTOKENS -a leases.pml && ...                                                 and tokens rise
 *
 * Attempts, renewals and restarts are unlimited. The model allows more than the code does:
 *
 * - A message that was once sent may be taken at any later time, any number of times, or never. A refusal is a loss,
 *   also one of Lines.java.
 * - A candidate gives up at any moment, as in a release or a crash, and its votes end at once. Votes for earlier attempts
 *   are left out, because they only cause refusals.
 * - A voter agrees to a renewal beside a vote with any token.
 * - A candidate proposes any token, and each voter's wall clock jumps forward on its own.
 *
 * It allows less in one respect: a candidate counts only its latest round. LeaseSeedsTest covers rounds that overlap.
 *
 * Time passes in ticks of true time. A holder's slow clock stretches its hold to HOLD ticks, and a voter's fast clock
 * takes up to DRIFT ticks from its TERM. An attempt wins within WIN ticks or never.
 * The faults below, and -DDRIFT=2, must each break an assertion.
 */

#ifdef TOKENS
#define MAX_TOKEN 2  /* Two values show a token that falls or repeats. */
#define HOLD 1       /* The shortest times, to keep the search small. */
#define TERM 1
#define DRIFT 0
#else
#define HOLD 3
#define TERM 4
#ifndef DRIFT
#define DRIFT 1
#endif
#endif

#ifdef MAJORITY_OF_THE_LIVE
#define MAJORITY 1
#else
#define MAJORITY 2
#endif

#if defined(TOKENS) || defined(WINS_LATE)
#define WIN 1
#else
#define WIN 2
#endif

#define IDLE 0
#define ASKING 1
#define HOLDING 2

/* Voters. */
#define OF(v, c) (2 * (v) + (c))
byte voteLeft[6];   /* ticks until the vote for a candidate ends */
byte undecided[6];  /* ticks for which that candidate may still win with it */
byte startLeft[3];  /* ticks for which it abstains */
byte least[3];      /* the floor: a new token must be above it */
byte ceiling[3];    /* the wall clock plus one term */

/* Candidates. */
byte phase[2];
byte token[2];
byte roundLeft[2];  /* HOLD, less the ticks since the latest round was sent */
byte holdLeft[2];
byte agreed[2];     /* one bit for each voter that has agreed to that round */

byte lastToken;     /* of the latest holder */

#define COUNT(bits) (((bits) & 1) + ((bits) >> 1 & 1) + ((bits) >> 2))

#ifdef TOKENS
#define FITS(v, t) (t > least[v] && t <= ceiling[v])
#else
#define FITS(v, t) true
#endif

inline term(left) {
    if
    :: left = TERM
    :: DRIFT > 0 -> left = TERM - DRIFT
    fi
}

inline end(v, c) {
    voteLeft[OF(v, c)] = 0;
    undecided[OF(v, c)] = 0
}

inline restart(v) {
#ifdef FLOOR_STARTS_AT_ZERO
    least[v] = 0;
#else
    least[v] = ceiling[v];
#endif
#ifndef NO_WAIT_AFTER_START
    term(startLeft[v]);
#endif
    end(v, 0);
    end(v, 1)
}

inline agree(v, c) {
    agreed[c] = agreed[c] | (roundLeft[c] > 0 -> 1 << v : 0);
    term(voteLeft[OF(v, c)])
}

#ifdef RENEWS_BESIDE_ANY_VOTE
#define DECIDED(v, c) true
#else
#define DECIDED(v, c) (undecided[OF(v, c)] == 0)
#endif

/* A voter takes a proposal or a renewal. */
#define MESSAGES(v, c) \
    :: atomic { phase[c] == ASKING && startLeft[v] == 0 && voteLeft[OF(v, 1 - c)] == 0 && FITS(v, token[c]) -> \
                least[v] = token[c]; agree(v, c); undecided[OF(v, c)] = WIN } \
    :: atomic { phase[c] == HOLDING && startLeft[v] == 0 && DECIDED(v, 1 - c) -> agree(v, c); undecided[OF(v, c)] = 0 }

active [3] proctype voter() {
    do
    MESSAGES(_pid, 0)
    MESSAGES(_pid, 1)
    :: atomic { restart(_pid) }
#ifdef TOKENS
    :: d_step { ceiling[_pid] < MAX_TOKEN -> ceiling[_pid]++ }
#endif
#ifdef GOSSIP_FREES_VOTES
    :: d_step { end(_pid, 0); end(_pid, 1) }
#endif
    od
}

inline giveUp(c) {
    phase[c] = IDLE; token[c] = 0; roundLeft[c] = 0; holdLeft[c] = 0; agreed[c] = 0;
    end(0, c); end(1, c); end(2, c)
}

#define ME (_pid - 3)

#ifdef TIMER_STARTS_AT_REPLY
#define IN_TIME(c) true
#define GRANTED(c) HOLD
#elif defined(WINS_LATE)
#define IN_TIME(c) (roundLeft[c] > 0)
#define GRANTED(c) roundLeft[c]
#else
#define IN_TIME(c) (roundLeft[c] > (phase[c] == ASKING -> HOLD - WIN : 0))
#define GRANTED(c) roundLeft[c]
#endif

active [2] proctype candidate() {
    do
    :: atomic { phase[ME] == IDLE ->
#ifdef TOKENS
                if :: token[ME] = 1 :: token[ME] = 2 fi;
#endif
                phase[ME] = ASKING; roundLeft[ME] = HOLD }
    :: d_step { phase[ME] == HOLDING -> roundLeft[ME] = HOLD; agreed[ME] = 0 }
    /* The replies of a majority arrive, however late. */
    :: d_step { COUNT(agreed[ME]) >= MAJORITY && IN_TIME(ME) ->
                assert(phase[1 - ME] != HOLDING);
#ifdef TOKENS
                assert(phase[ME] == HOLDING || token[ME] > lastToken);
                lastToken = token[ME];
#endif
                phase[ME] = HOLDING; holdLeft[ME] = GRANTED(ME); roundLeft[ME] = 0; agreed[ME] = 0 }
    :: d_step { phase[ME] != IDLE -> giveUp(ME) }
    od
}

#define TICK(left) left = (left > 0 -> left - 1 : 0)

inline tickVoter(v) {
    TICK(startLeft[v]);
    TICK(voteLeft[OF(v, 0)]); TICK(undecided[OF(v, 0)]);
    TICK(voteLeft[OF(v, 1)]); TICK(undecided[OF(v, 1)])
}

inline tickCandidate(c) {
    TICK(roundLeft[c]);
    agreed[c] = (IN_TIME(c) -> agreed[c] : 0);
    if
    :: holdLeft[c] == 1 -> giveUp(c)
    :: else -> TICK(holdLeft[c])
    fi
}

active proctype time() {
    do
    :: d_step { tickVoter(0); tickVoter(1); tickVoter(2); tickCandidate(0); tickCandidate(1); skip }
    od
}
