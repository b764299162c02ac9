/*
 * Two-phase commit with nine resource managers: the states, steps and invariant of `lab check twophase --set rms=9`.
 * It is written for Spin's speed: one process, one d_step for each action, and sets as bit masks.
 */
#define ALL 511
#define BIT(r) (1 << r)

mtype = { running, commit, abort };

/* The transaction manager's state also says whether Commit or Abort was sent. */
mtype tm = running;
short tmPrepared, sentPrepared;

/* A resource manager is prepared if it is in none of these sets. */
short working = ALL, committed, aborted;

#define CONSISTENT assert(committed == 0 || aborted == 0)
#define MANAGER(r) \
    :: d_step { tm == running && (sentPrepared & BIT(r)) -> tmPrepared = tmPrepared | BIT(r) } \
    :: d_step { working & BIT(r) -> working = working & ~BIT(r); sentPrepared = sentPrepared | BIT(r) } \
    :: d_step { working & BIT(r) -> working = working & ~BIT(r); aborted = aborted | BIT(r); CONSISTENT } \
    :: d_step { tm == commit -> working = working & ~BIT(r); aborted = aborted & ~BIT(r); committed = committed | BIT(r); CONSISTENT } \
    :: d_step { tm == abort -> working = working & ~BIT(r); committed = committed & ~BIT(r); aborted = aborted | BIT(r); CONSISTENT }

active proctype TwoPhase() {
    do
    :: d_step { tm == running && tmPrepared == ALL -> tm = commit }
    :: d_step { tm == running -> tm = abort }
    MANAGER(0) MANAGER(1) MANAGER(2) MANAGER(3) MANAGER(4) MANAGER(5) MANAGER(6) MANAGER(7) MANAGER(8)
    od
}
