"""What happens to a pool. Each fault returns when it is over and all members are ready."""

import time
from collections.abc import Callable
from signal import SIGCONT, SIGKILL, SIGSTOP, SIGTERM, Signals

from hosts import wait_until
from pool import Member, Pool, Revision

Fault = Callable[[Pool], None]
# Seconds: too short for a verdict, too short for a failover, and long enough for both.
OUTAGES = (2, 8, 30)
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


def pause(pool: Pool) -> None:
    member = pool.random.choice(pool.members)
    pool.send(member, SIGSTOP)
    outage(pool, [member])
    pool.send(member, SIGCONT)


def split(pool: Pool) -> None:
    minority = pool.random.sample(pool.members, pool.random.randint(1, len(pool.members) // 2))
    for member in pool.members:
        member.host.cut_off([other.host for other in pool.members if (other in minority) != (member in minority)])
    outage(pool, minority)
    for member in pool.members:
        member.host.cut_off([])


def forget_connections(pool: Pool) -> None:
    member = pool.random.choice(pool.members)
    pool.history.record("firewall", process=member.id)
    member.host.forget_connections()


def roll_old_names(pool: Pool) -> None:
    roll(pool, Revision(pool.build, pool.secrets), new_names=False)


def roll_new_names(pool: Pool) -> None:
    roll(pool, Revision(pool.build, pool.secrets), new_names=True)


def roll_wrong_key(pool: Pool) -> None:
    """Rolls out another gossip key, or another CA. Like Kubernetes, it goes on as long as new members become ready."""
    wrong = Revision(pool.build, pool.new_secrets())
    if roll(pool, wrong, new_names=pool.setup.lone or pool.random.random() < 0.5):
        pool.secrets = wrong.secrets
    elif strays := [member for member in pool.members if member.revision == wrong]:
        restart(pool, strays, SIGTERM)


def upgrade(pool: Pool) -> None:
    roll(pool, Revision(pool.build, pool.secrets), new_names=not survives_restart(pool))


def downgrade(pool: Pool) -> None:
    assert pool.earlier
    roll(pool, Revision(pool.earlier, pool.secrets), new_names=not survives_restart(pool))


def draw(pool: Pool) -> list[Fault]:
    """Some faults that the pool must survive with its state. An earlier release meets none but the upgrade."""
    choices: list[list[Fault]] = [[roll_new_names], [roll_wrong_key]]
    if survives_restart(pool):
        choices += [[terminate], [kill]]
    if pool.setup.stores and not pool.spared:
        choices += [[kill_all]]
    if not pool.setup.lone:
        choices += [[pause], [split], [forget_connections], [roll_old_names]]
    if pool.earlier:
        choices += [[downgrade, upgrade]]
    pool.random.shuffle(choices)
    return [fault for choice in choices[:5] for fault in choice]


def survives_restart(pool: Pool) -> bool:
    return pool.setup.stores or not pool.setup.lone


def outage(pool: Pool, members: list[Member]) -> None:
    seconds = pool.random.choice(OUTAGES)
    pool.history.record("outage", of=[member.id for member in members], seconds=seconds)
    time.sleep(seconds)


def start_all(pool: Pool, members: list[Member], revision: Revision) -> None:
    for member in members:
        pool.start(member, revision)
    for member in members:
        pool.await_ready(member)


def restart(pool: Pool, members: list[Member], sign: Signals) -> None:
    pool.stop(members, sign)
    time.sleep(pool.random.choice([0, 0, 5]))
    start_all(pool, members, Revision(pool.build, pool.secrets))


def roll(pool: Pool, revision: Revision, new_names: bool) -> bool:
    """Replaces one member after the other, and returns whether it got through.

    A member with a new name starts on a new host before the old one stops, as in a Deployment. Voters keep their names.
    """
    for old in pool.victims():
        new = pool.add(old.application) if new_names and old.name not in pool.voters else old
        if new == old:
            pool.stop([old], SIGTERM)
        pool.start(new, revision)
        if revision.secrets == pool.secrets:
            pool.await_ready(new)
        wait_until(f"{new.id} answers its probe", new.clients.listening.is_set)
        ready = new.clients.ready.wait(ROLLOUT_DEADLINE)
        if new != old:
            surplus = old if ready else new
            pool.stop([surplus], SIGTERM)
            pool.remove(surplus)
        if not ready:
            return False
    return True
