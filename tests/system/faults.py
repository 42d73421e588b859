"""What happens to a pool. Each fault returns when it is over and all members are ready."""

import time
from collections.abc import Callable
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import closing
from signal import SIGCONT, SIGKILL, SIGSTOP, SIGTERM, Signals

from hosts import Http, wait_until
from pool import Member, Pool, Revision
from values import MAX_STATE

Fault = Callable[[Pool], None]
# Seconds: too short for a verdict, too short for a failover, and long enough for both.
OUTAGES = (2, 8, 30)
# Seconds during a rollout: longer than a burst, with and without a verdict.
SHORT_OUTAGES = (4, 8)
# Seconds until an operator undoes a rollout. More than the agent's join_wait and Spring's join-timeout.
ROLLOUT_DEADLINE = 25


def start(pool: Pool) -> None:
    start_all(pool, pool.members, Revision(pool.build, pool.secrets))


def start_earlier(pool: Pool) -> None:
    assert pool.earlier
    start_all(pool, pool.members, Revision(pool.earlier, pool.secrets))


def terminate(pool: Pool) -> None:
    restart(pool, pool.victims()[:1], SIGTERM)


def kill(pool: Pool) -> None:
    restart(pool, pool.victims()[:1], SIGKILL)


def kill_all(pool: Pool) -> None:
    restart(pool, pool.victims(), SIGKILL)


def kill_in_turn(pool: Pool) -> None:
    """The first member's store misses the last writes and deletions, which then exist only in the other stores."""
    first, *others = pool.victims()
    first.clients.write_burst(copied=True)
    pool.stop([first], SIGKILL)
    for member in others:
        member.clients.hurry(3)
    time.sleep(3)
    if others:
        pool.stop(others, SIGKILL)
    start(pool)


def pause(pool: Pool) -> None:
    begin_outage(pool, "pause", [pool.random.choice(pool.members)], pool.random.choice(OUTAGES)).result()


def split(pool: Pool) -> None:
    minority = pool.random.sample(pool.members, pool.random.randint(1, len(pool.members) // 2))
    begin_outage(pool, "cut", minority, pool.random.choice(OUTAGES)).result()


def forget_connections(pool: Pool) -> None:
    member = pool.random.choice(pool.members)
    pool.history.record("firewall", process=member.id)
    member.host.forget_connections()


def roll_old_names(pool: Pool) -> None:
    roll(pool, Revision(pool.build, pool.secrets), new_names=False)


def roll_new_names(pool: Pool) -> None:
    roll(pool, Revision(pool.build, pool.secrets), new_names=True)


def roll_old_names_with_outage(pool: Pool) -> None:
    roll(pool, Revision(pool.build, pool.secrets), new_names=False, outage=True)


def roll_new_names_with_outage(pool: Pool) -> None:
    roll(pool, Revision(pool.build, pool.secrets), new_names=True, outage=True)


def roll_wrong_key(pool: Pool) -> None:
    """Rolls out another gossip key, or another CA. Like Kubernetes, it goes on as long as new members become ready."""
    wrong = Revision(pool.build, pool.new_secrets())
    if roll(pool, wrong, new_names=pool.setup.lone or pool.random.random() < 0.5):
        pool.secrets = wrong.secrets
    elif strays := [member for member in pool.members if member.revision == wrong]:
        restart(pool, strays, SIGTERM)


def move_largest_state(pool: Pool) -> None:
    """Replaces a lone application. The state moves when the successor starts, because a leave has a deadline."""
    (old,) = pool.members
    new = pool.add(old.kind)
    with pool.workload.without_messages(), closing(Http(old.host)) as giver, closing(Http(new.host)) as taker:
        giver.ask("PUT", "/v1/next-state", {"bytes": MAX_STATE})
        start_all(pool, [new], old.revision)
        wait_until(f"{new.id} has the largest state", lambda: taker.get("/v1/largest-state") == MAX_STATE, 1)
    pool.stop([old], SIGTERM)
    pool.remove(old)


def upgrade(pool: Pool) -> None:
    roll(pool, Revision(pool.build, pool.secrets), new_names=not survives_restart(pool))


def downgrade(pool: Pool) -> None:
    assert pool.earlier
    roll(pool, Revision(pool.earlier, pool.secrets), new_names=pool.setup.lone and not pool.setup.stores)


BY_NAME: dict[str, Fault] = {
    fault.__name__: fault
    for fault in (
        terminate,
        kill,
        kill_all,
        kill_in_turn,
        pause,
        split,
        forget_connections,
        roll_old_names,
        roll_new_names,
        roll_old_names_with_outage,
        roll_new_names_with_outage,
        roll_wrong_key,
        move_largest_state,
    )
}


def draw(pool: Pool) -> list[Fault]:
    """Some faults that the pool must survive with its state. An earlier release meets none but the upgrade."""
    new_names, old_names = pool.random.choice(
        [(roll_new_names_with_outage, roll_old_names), (roll_new_names, roll_old_names_with_outage)]
    )
    choices: list[list[Fault]] = [[new_names], [roll_wrong_key]]
    if survives_restart(pool):
        choices += [[terminate], [kill]]
    if pool.setup.stores and not pool.spared:
        choices += [[kill_all]] if pool.setup.lone else [[kill_all], [kill_in_turn]]
    if not pool.setup.lone:
        choices += [[pause], [split], [forget_connections], [old_names]]
    elif pool.setup.applications:
        choices += [[move_largest_state]]
    if pool.earlier:
        choices += [[downgrade, upgrade]]
    pool.random.shuffle(choices)
    return [fault for choice in choices[:5] for fault in choice]


def survives_restart(pool: Pool) -> bool:
    return pool.setup.stores or not pool.setup.lone


def begin_outage(pool: Pool, how: str, away: list[Member], seconds: float) -> Future[None]:
    """Pauses the members, or cuts them off from the others. The future completes when they are back."""
    pool.history.record("outage", how=how, of=[member.id for member in away], seconds=seconds)
    paused, cut = (away, []) if how == "pause" else ([], list(pool.members))
    for member in paused:
        pool.send(member, SIGSTOP)
    for member in cut:
        member.host.cut_off([other.host for other in cut if (other in away) != (member in away)])

    def end() -> None:
        time.sleep(seconds)
        for member in paused:
            pool.send(member, SIGCONT)
        for member in cut:
            member.host.cut_off([])
        pool.history.record("healed")

    return ThreadPoolExecutor(1).submit(end)


class Overlap:
    """One short outage during the replacement of a member. It begins with the stop or with the start."""

    def __init__(self, pool: Pool, old: Member, new: Member) -> None:
        self.pool = pool
        self.ended: Future[None] | None = None
        self.moment, self.how, self.away = pool.random.choice(self.survivable(old, new))
        self.seconds = pool.random.choice(SHORT_OUTAGES)

    def survivable(self, old: Member, new: Member) -> list[tuple[str, str, Member]]:
        """A newcomer that is cut off from all seeds founds its own pool, so a lone member is only paused then."""
        staying = [member for member in self.pool.members if member != old]
        choices = [("stop", how, member) for how in ("pause", "cut") for member in staying]
        choices += [("stop", "cut", old)] * len(choices)  # Only the leave can then save the last writes.
        for member in self.pool.members:
            if member != new:
                choices += [("start", how, member) for how in (["pause"] if self.pool.setup.lone else ["pause", "cut"])]
        return choices

    def begin(self) -> None:
        self.ended = begin_outage(self.pool, self.how, [self.away], self.seconds)

    def await_end(self) -> None:
        if self.ended:
            self.ended.result()

    def before_start(self, new: Member) -> None:
        if new == self.away:
            self.await_end()
        if not self.ended and self.moment == "start":
            self.begin()

    def stop(self, old: Member) -> None:
        if old == self.away and self.how == "pause":
            self.await_end()
        self.pool.stop([old], SIGTERM, self.begin if not self.ended and self.moment == "stop" else None)


def start_all(pool: Pool, members: list[Member], revision: Revision) -> None:
    for member in members:
        pool.start(member, revision)
    for member in members:
        pool.await_ready(member)


def restart(pool: Pool, members: list[Member], sign: Signals) -> None:
    pool.stop(members, sign)
    time.sleep(pool.random.choice([0, 0, 5]))
    start_all(pool, members, Revision(pool.build, pool.secrets))


def roll(pool: Pool, revision: Revision, new_names: bool, outage: bool = False) -> bool:
    """Replaces one member after the other, and returns whether it got through.

    A member with a new name starts on a new host before the old one stops, as in a Deployment. Voters keep their names.
    """
    victims = pool.victims()
    disturbed = pool.random.choice(victims) if outage else None
    overlap: Overlap | None = None

    def stop(member: Member) -> None:
        if overlap:
            overlap.stop(member)
        else:
            pool.stop([member], SIGTERM)

    for old in victims:
        new = pool.add(old.kind) if new_names and old.name not in pool.voters else old
        if old == disturbed:
            overlap = Overlap(pool, old, new)
        if new == old:
            stop(old)
        if overlap:
            overlap.before_start(new)
        pool.start(new, revision)
        if revision.secrets == pool.secrets:
            pool.await_ready(new)
        wait_until(f"{new.id} listens", new.is_bound if new.kind == "plain" else new.clients.listening.is_set)
        ready = new.clients.ready.wait(ROLLOUT_DEADLINE)
        surplus = old if ready else new
        if new != old:
            stop(surplus)
        if overlap:
            overlap.await_end()
        if new != old:
            pool.remove(surplus)
        if not ready:
            return False
    return True
