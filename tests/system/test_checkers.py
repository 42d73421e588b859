"""Each checker rejects a history that breaks its promise, and an excuse covers no more than it says."""

import unittest

from checkers import Judge
from history import Event


def event(kind: str, process: str = "a", **fields: object) -> Event:
    return {"type": kind, "process": process, "bank": 0, "outcome": "ok", **fields}


def audit(**fields: object) -> Event:
    view = {"map": {}, "counter": 0, "service": {}, "alive": ["a"], "watched_since": None, "heard": {}}
    return event("audit", views={"a": view | fields})


def put(process: str, value: str | None = "1", outcome: str = "ok") -> Event:
    return event("write", process, key="k", value=value, outcome=outcome)


def term(process: str) -> Event:
    return event("signal", process, signal="SIGTERM")


def kill(process: str) -> Event:
    return event("signal", process, signal="SIGKILL")


def start(name: str) -> Event:
    return event("start", name, name=name, application=name == "app", store=name == "stored", earlier=name == "old")


def acquired(process: str) -> Event:
    return event("acquired", process, partition=0, state="")


class CheckersTest(unittest.TestCase):
    def expect(self, objecting: str, *events: Event) -> None:
        judge = Judge()
        history = [*map(start, ["a", "b", "stored", "old"]), event("fault", name="terminate"), *events]
        judge.read({"began": 2 * i, "at": 2 * i + 0.5, **each} for i, each in enumerate(history))
        self.assertEqual(objecting, " ".join(type(each).__name__ for each in judge.checkers if each.violations))

    def test_acknowledged_writes_stay(self) -> None:
        self.expect("", put("a"), audit(map={"k": "1"}))
        self.expect("Maps", put("a"), put("b", "2"), audit(map={"k": "1"}))
        self.expect("Maps", put("a"), put("a", None), audit(map={"k": "1"}))
        self.expect("Counters", event("add"), audit())
        self.expect("Counters", event("add"), audit(counter=2))

    def test_unknown_writes_may_happen_but_failed_ones_may_not(self) -> None:
        self.expect("", put("a", outcome="unknown"), audit())
        self.expect("", put("a", outcome="unknown"), audit(map={"k": "1"}))
        self.expect("Maps", put("a", outcome="failed"), audit(map={"k": "1"}))

    def test_kill_excuses_only_unaudited_writes_without_a_store(self) -> None:
        self.expect("", put("b"), kill("b"), audit())
        self.expect("Maps", put("stored"), kill("stored"), audit())
        self.expect("Maps", put("b"), audit(map={"k": "1"}), kill("b"), audit())

    def test_earlier_release_excuses_only_its_own_leave(self) -> None:
        self.expect("", term("old"), put("old"), audit())
        self.expect("Maps", put("old"), term("old"), audit())
        self.expect("Maps", term("old"), term("b"), put("b"), audit())

    def test_views_must_be_current(self) -> None:
        self.expect("Members", audit(alive=["a", "b"]))
        self.expect("Members", event("exit"))
        self.expect("Readiness", put("a"), audit(map={"k": "1"}), event("read", "b", key="k", answer=None))
        self.expect("Watches", put("b"), audit(map={"k": "1"}, watched_since=1))
        self.expect("Services", event("register", port=1), audit())
        self.expect("Services", audit(service={"b": 1}))
        self.expect("Services", audit(), event("lookup", answer={"b": 1}))
        self.expect("Requests Topics Partitions", start("app"), audit())

    def test_handlers_run_once_and_finish(self) -> None:
        run = event("handled", "b", id=1)
        self.expect("Requests", run, run)
        self.expect("Requests", run, event("call", id=1, to="b", outcome="failed"))
        self.expect("Requests", run, term("b"), event("call", id=1, to="b", outcome="unknown"))
        self.expect("", run, kill("b"), event("call", id=1, to="b", outcome="unknown"))

    def test_messages_arrive_in_order_or_as_gaps(self) -> None:
        first, third = (event("delivered", session="b/1", first=i, count=1, id=i) for i in (1, 3))
        self.expect("", first, event("delivered", session="b/1", first=2, count=1), third)
        self.expect("Topics", first, third)
        self.expect("Topics", first, first)

    def test_partitions_have_one_holder_and_keep_their_state(self) -> None:
        self.expect("Partitions", acquired("a"), event("outage", seconds=8), acquired("b"))
        self.expect("", acquired("a"), event("outage", seconds=30), acquired("b"))
        self.expect(
            "Partitions", start("app"), acquired("a"), event("released", partition=0, state="x"), acquired("app")
        )
        self.expect("Partitions", event("handled", id=1, partition=0))

    def test_leases_do_not_overlap_and_tokens_rise(self) -> None:
        first = event("held", token=5, since=1, until=3)
        self.expect("", event("held", "b", token=6, since=4, until=5), first)
        self.expect("Leases", first, event("held", "b", token=6, since=2, until=5))
        self.expect("Leases", first, event("held", "b", token=5, since=4, until=5))

    def test_resources_may_grow_only_at_first(self) -> None:
        low, high = (event("usage", heap_kib=1, threads=n, descriptors=1, store_kib=1) for n in (20, 40))
        self.expect("", low, high, high, event("end"))
        self.expect("Resources", low, low, high, event("end"))


if __name__ == "__main__":
    unittest.main()
