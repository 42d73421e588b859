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
 * - A candidate gives up at any moment, as in a release or a crash. All its earlier attempts are one, OLD, whose
 *   proposals and releases stay in the network for ever.
 * - A candidate proposes any token, and each voter's wall clock jumps forward on its own.
 *
 * It allows less in one respect: a candidate counts only its latest round. LeaseSeedsTest covers rounds that overlap.
 *
 * Time passes in ticks of true time. A holder's slow clock stretches its hold to HOLD ticks, and a voter's fast clock
 * takes up to DRIFT ticks from its TERM. The five faults below, and -DDRIFT=2, must each break an assertion.
 */

#ifdef TOKENS
#define MAX_TOKEN 2  /* Two values show a token that falls or repeats. */
#define HOLD 1       /* The shortest times, to keep the search small. */
#define TERM 1
#define DRIFT 0
#else
#define HOLD 2
#define TERM 3
#ifndef DRIFT
#define DRIFT 1
#endif
#endif

#ifdef MAJORITY_OF_THE_LIVE
#define MAJORITY 1
#else
#define MAJORITY 2
#endif

#define FREE 0
#define STARTING 1
#define CURRENT(c) (2 + (c))
#define OLD(c) (4 + (c))

#define IDLE 0
#define ASKING 1
#define HOLDING 2

/* Voters. */
byte vote[3];       /* FREE, STARTING, or the attempt that has the vote */
byte voteLeft[3];   /* ticks until it is FREE */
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

inline begin(v, what) {
    vote[v] = what;
    if
    :: voteLeft[v] = TERM
    :: DRIFT > 0 -> voteLeft[v] = TERM - DRIFT
    fi
}

inline end(v) {
    vote[v] = FREE;
    voteLeft[v] = 0
}

inline restart(v) {
#ifdef FLOOR_STARTS_AT_ZERO
    least[v] = 0;
#else
    least[v] = ceiling[v];
#endif
#ifdef NO_WAIT_AFTER_START
    end(v)
#else
    begin(v, STARTING)
#endif
}

#define OPEN_TO(v, attempt) (vote[v] == FREE || vote[v] == attempt)

/* A voter takes a proposal, a renewal, a late message of an earlier attempt, or a release. */
#define MESSAGES(v, c) \
    :: atomic { phase[c] == ASKING && OPEN_TO(v, CURRENT(c)) && FITS(v, token[c]) -> \
                least[v] = token[c]; agreed[c] = agreed[c] | (roundLeft[c] > 0 -> 1 << v : 0); begin(v, CURRENT(c)) } \
    :: atomic { phase[c] == HOLDING && OPEN_TO(v, CURRENT(c)) -> \
                agreed[c] = agreed[c] | (roundLeft[c] > 0 -> 1 << v : 0); begin(v, CURRENT(c)) } \
    :: atomic { OPEN_TO(v, OLD(c)) -> begin(v, OLD(c)) } \
    :: d_step { vote[v] == OLD(c) -> end(v) }

active [3] proctype voter() {
    do
    MESSAGES(_pid, 0)
    MESSAGES(_pid, 1)
    :: atomic { restart(_pid) }
#ifdef TOKENS
    :: d_step { ceiling[_pid] < MAX_TOKEN -> ceiling[_pid]++ }
#endif
#ifdef GOSSIP_FREES_VOTES
    :: d_step { vote[_pid] > STARTING -> end(_pid) }
#endif
    od
}

#define RENAME(v, c) vote[v] = (vote[v] == CURRENT(c) -> OLD(c) : vote[v])

inline giveUp(c) {
    phase[c] = IDLE; token[c] = 0; roundLeft[c] = 0; holdLeft[c] = 0; agreed[c] = 0;
    RENAME(0, c); RENAME(1, c); RENAME(2, c)
}

#define ME (_pid - 3)

#ifdef TIMER_STARTS_AT_REPLY
#define IN_TIME(c) true
#define GRANTED(c) HOLD
#else
#define IN_TIME(c) (roundLeft[c] > 0)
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

inline tickVoter(v) {
    if
    :: voteLeft[v] > 1 -> voteLeft[v]--
    :: else -> end(v)
    fi
}

inline tickCandidate(c) {
    roundLeft[c] = (roundLeft[c] > 0 -> roundLeft[c] - 1 : 0);
    agreed[c] = (IN_TIME(c) -> agreed[c] : 0);
    if
    :: holdLeft[c] == 1 -> giveUp(c)
    :: else -> holdLeft[c] = (holdLeft[c] > 0 -> holdLeft[c] - 1 : 0)
    fi
}

active proctype time() {
    do
    :: d_step { tickVoter(0); tickVoter(1); tickVoter(2); tickCandidate(0); tickCandidate(1); skip }
    od
}
