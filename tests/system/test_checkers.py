"""Each checker rejects a history that breaks its promise, and an excuse covers no more than it says."""

import unittest

from checkers import Jobs, Judge, Leaders
from history import Event
from pool import LOGGED_ERROR
from syscalls import acknowledgements
from values import MAX_VALUE, padded, summary


def event(kind: str, process: str = "a", **fields: object) -> Event:
    return {"type": kind, "process": process, "bank": 0, "outcome": "ok", "status": None, **fields}


def audit(**fields: object) -> Event:
    view = {"map": {}, "counter": 0, "service": {}, "alive": ["a"], "failed": [], "watched_since": None, "heard": {}}
    return event("audit", views={"a": view | fields})


def put(process: str, value: str | None = "1", outcome: str = "ok") -> Event:
    return event("write", process, key="k", value=value, outcome=outcome)


def term(process: str) -> Event:
    return event("signal", process, signal="SIGTERM")


def kill(process: str) -> Event:
    return event("signal", process, signal="SIGKILL")


def start(name: str) -> Event:
    program = {"app": "plain", "app2": "plain", "spring": "spring"}.get(name, "agent")
    return event("start", name, name=name, program=program, leaves=name != "stored")


def acquired(process: str, state: str = "", partition: int = 0) -> Event:
    return event("acquired", process, partition=partition, state=state)


def released(process: str, state: str = "x") -> Event:
    return event("released", process, partition=0, state=state)


def call(to: str, process: str = "a") -> Event:
    return event("call", process, id=9, to=to, outcome="failed")


def wait(seconds: int) -> list[Event]:
    return [event("nothing")] * (seconds // 2)


SHORT_OUTAGE = event("outage", seconds=8)


def judged(*events: Event) -> Judge:
    """Events are two seconds apart."""
    judge = Judge()
    names = ["a", "b", "stored"]
    history = [event("setup", partitions=1), *map(start, names), event("fault", name="terminate"), *events]
    judge.read({"began": 2 * i, "at": 2 * i + 0.5, **each} for i, each in enumerate(history))
    return judge


class CheckersTest(unittest.TestCase):
    def expect(self, objecting: str, *events: Event) -> None:
        checkers = judged(*events).checkers
        self.assertEqual(objecting, " ".join(type(each).__name__ for each in checkers if each.violations))

    def test_acknowledged_writes_stay(self) -> None:
        self.expect("", put("a"), audit(map={"k": "1"}))
        self.expect("Maps", put("a"), put("b", "2"), audit(map={"k": "1"}))
        self.expect("Maps", put("a"), put("a", None), audit(map={"k": "1"}))
        self.expect("Counters", event("add"), audit())
        self.expect("Counters", event("add"), audit(counter=2))

    def test_unknown_writes_may_happen_but_failed_ones_may_not(self) -> None:
        self.expect("", term("b"), put("b", outcome="unknown"), audit())
        self.expect("", term("b"), put("b", outcome="unknown"), audit(map={"k": "1"}))
        self.expect("Maps", term("b"), put("b", outcome="failed"), audit(map={"k": "1"}))

    def test_kill_excuses_no_loss(self) -> None:
        self.expect("Maps", put("b"), kill("b"), audit())
        self.expect("Counters", event("add", "b"), kill("b"), audit())
        self.expect("Maps", put("b"), audit(map={"k": "1"}), kill("b"), audit())

    def test_leave_excuses_no_loss(self) -> None:
        self.expect("Maps", term("b"), put("b"), audit())
        self.expect("Maps", put("b"), term("b"), audit())

    def test_views_must_be_current(self) -> None:
        self.expect("Members", audit(alive=["a", "b"]))
        self.expect("Processes", event("exit"))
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

    def test_messages_arrive_in_order_and_only_a_fault_leaves_gaps(self) -> None:
        first, third = (event("delivered", session="b/1", first=i, count=1, id=i) for i in (1, 3))
        gap = event("delivered", session="b/1", first=2, count=1)
        self.expect("", first, SHORT_OUTAGE, gap, third)
        self.expect("Topics", first, gap, third)
        self.expect("Topics", first, third)
        self.expect("Topics", first, first)

    def test_partitions_have_one_holder_and_keep_their_state(self) -> None:
        self.expect("Partitions", acquired("a"), event("outage", seconds=8), acquired("b"))
        self.expect("", acquired("a"), event("outage", seconds=30), acquired("b"))
        self.expect(
            "Partitions", start("app"), acquired("a"), event("released", partition=0, state="x"), acquired("app")
        )
        self.expect("Partitions", event("handled", id=1, partition=0))

    def test_timeout_or_short_outage_excuses_no_lost_state(self) -> None:
        leave = [start("app"), start("app2"), acquired("app"), term("app")]
        self.expect("", *leave, released("app"), *wait(22), acquired("app2", "x"))
        self.expect("Partitions", *leave, released("app"), *wait(22), acquired("app2"))
        self.expect("Partitions", *leave, SHORT_OUTAGE, released("app"), acquired("app2"))
        self.expect("Partitions", *leave, event("exit", "app", code=143), acquired("app2"))

    def test_timeout_excuses_no_abandoned_call(self) -> None:
        stalled = event("call", id=1, to="b", outcome="unknown", began=0)
        self.expect("Requests", event("handled", "b", id=1), term("b"), *wait(10), stalled)

    def test_state_is_written_off_only_with_its_holder(self) -> None:
        both = [start("app"), start("app2"), acquired("app")]
        self.expect("", *both, kill("app"), acquired("app2"))
        self.expect("Partitions", *both, kill("app"), acquired("app2"), released("app2"), acquired("app2"))
        self.expect("Partitions", *both, kill("app2"), released("app"), acquired("app"))
        self.expect("Partitions", *both, released("app"), kill("b"), acquired("app2"))
        last_leaves = [start("app"), acquired("app"), term("app"), event("exit", "app", code=143)]
        self.expect("", *last_leaves, start("app2"), acquired("app2"))

    def test_process_exits_in_time_with_its_code(self) -> None:
        for name, code in ("b", 0), ("stored", 1), ("app", 143):
            self.expect("", start(name), term(name), event("exit", name, code=code))
            self.expect("Processes", start(name), term(name), event("exit", name, code=code ^ 1))
        self.expect("Processes", term("b"), *wait(30), event("exit", "b", code=0))

    def test_leave_is_not_listed_as_a_failure(self) -> None:
        self.expect("Members", term("b"), audit(failed=["b"]))
        self.expect("", kill("b"), audit(failed=["b"]))
        self.expect("", term("stored"), audit(failed=["stored"]))

    def test_saved_services_outlast_a_restart(self) -> None:
        registered, withdrawn = (event("save", name="web", port=port) for port in (80, None))
        listed, unlisted = audit(saved={"web": {"a": 80}}), audit(saved={"web": {}})
        self.expect("", registered, listed, withdrawn, unlisted)
        self.expect("Services", registered, unlisted)
        self.expect("Services", registered, withdrawn, listed)

    def test_logged_errors_fail_the_run(self) -> None:
        self.expect("", event("log", errors=[]))
        self.expect("Processes", event("log", errors=["broken"]))
        for line in "12:00:00 [ERR] agent: x", "12:00:00 [main] ERROR x", 'Exception in thread "main" x':
            self.assertRegex(line, LOGGED_ERROR)
        self.assertNotRegex("12:00:00 [WARN] agent: an error", LOGGED_ERROR)

    def test_long_values_arrive_whole(self) -> None:
        value = padded(1, MAX_VALUE)
        kept = {"k": summary(value)}
        self.assertEqual(MAX_VALUE, len(value))
        self.expect("", put("a", summary(value)), audit(map=kept, heard={"k": MAX_VALUE}))
        self.expect("Watches", put("a", summary(value)), audit(map=kept, heard={"k": 536}))
        self.expect("Maps", put("a", summary(value[:-1] + "!")), audit(map=kept))
        self.expect("Processes", event("damaged"))

    def test_local_operations_succeed_even_in_a_fault(self) -> None:
        for kind in "write", "add", "register", "read", "lookup":
            self.expect("Success", SHORT_OUTAGE, event(kind, outcome="failed", status=429, value=None))
        self.expect("", put("a", None, "failed") | {"status": 404})
        self.expect("Success", put("a", "1", "failed") | {"status": 404})

    def test_write_lacks_its_copy_only_in_a_long_isolation(self) -> None:
        cut = event("outage", how="cut", of=["a"], seconds=30)
        unconfirmed = put("a", outcome="unknown") | {"status": 504}
        self.expect("", cut, unconfirmed)
        self.expect("", cut, unconfirmed | {"status": 503, "answer": "nothing was written: member 'a' is cut off"})
        self.expect("Success", cut, unconfirmed | {"status": 503})
        self.expect("Success", cut, unconfirmed | {"status": 500})
        self.expect("Success", cut, *wait(30), unconfirmed)
        for other in {"of": ["b"]}, {"of": ["a", "b"]}, {"seconds": 8}:
            self.expect("Success", cut | other, unconfirmed)

    def test_pause_excuses_only_the_connections_that_waited(self) -> None:
        resumed, broken = event("signal", signal="SIGCONT"), put("a", outcome="unknown")
        self.expect("", resumed, broken | {"began": 0})
        self.expect("Success", resumed, broken | {"began": 0, "status": 500})
        self.expect("Success", resumed, broken)

    def test_spring_serves_during_its_drain(self) -> None:
        stopped = [start("spring"), term("spring") | {"at": 100}]
        self.expect("Success", *stopped, put("spring", outcome="failed") | {"at": 101})
        self.expect("", *stopped, put("spring", outcome="failed") | {"at": 103})

    def test_calls_fail_only_during_a_fault(self) -> None:
        for failed in call("partitions"), event("publish", outcome="unknown"):
            self.expect("Success", failed)
            self.expect("Success", term("b"), failed)
            self.expect("", kill("b"), failed)
            self.expect("", SHORT_OUTAGE, event("healed"), audit(), failed)
            self.expect("Success", SHORT_OUTAGE, event("healed"), audit(), *wait(10), failed)

    def test_call_by_name_needs_a_receiver_that_serves(self) -> None:
        ready, failed = [event("ready", "a"), event("ready", "b")], call("members/b")
        answered = [event("handled", "b", id=1), event("call", id=1, to="members/b", answer="1")]
        self.expect("", *ready, failed)
        self.expect("Success", *ready, *wait(10), failed)
        self.expect("Success", *ready, *answered, failed)
        self.expect("", *ready, *answered, term("b"), failed)

    def test_last_messages_of_a_leaver_arrive(self) -> None:
        sent = [start("app"), event("ready", "app"), *(event("publish", "b", id=i) for i in (1, 2)), term("b")]
        heard = [event("delivered", "app", session="b/1", first=i, count=1, id=i) for i in (1, 2)]
        for count in 1, 2:
            problems = dict(judged(*sent, *heard[:count], event("recovered"), audit()).violations())
            self.assertEqual(count == 1, "an acknowledged message has not reached app" in problems)

    def test_whole_fsync_lies_between_write_and_answer(self) -> None:
        lines = {
            "request": '1 read(5<socket:[7]>, "PUT /v1/state/maps/map/marker-abcdefgh HTTP/1.1", 99) = 48',
            "write": '2 pwrite64(6</disk/state>, "abcdefgh", 8, 0) = 8',
            "other": '2 pwrite64(6</disk/state>, "ijklmnop", 8, 0) = 8',
            "fsync": "3 fsync(6</disk/state> <unfinished ...>",
            "done": "3 <... fsync resumed>) = 0 (DELAYED)",
            "error": "3 <... fsync resumed>) = -1 EIO (Input/output error)",
            "answer": '1 write(5<socket:[7]>, "HTTP/1.1 200 OK", 15) = 15',
        }
        for order, synchronized in (
            ("request write fsync done answer", True),
            ("request write answer", False),
            ("request write fsync answer done", False),
            ("request fsync write done answer", False),
            ("request other fsync done answer", False),
            ("request write fsync error answer", False),
        ):
            self.assertEqual([synchronized], acknowledgements("\n".join(lines[step] for step in order.split())), order)

    def test_leases_do_not_overlap_and_tokens_rise(self) -> None:
        first = event("held", token=5, since=1, until=3)
        self.expect("", event("held", "b", token=6, since=4, until=5), first)
        self.expect("Leases", first, event("held", "b", token=6, since=2, until=5))
        self.expect("Leases", first, event("held", "b", token=5, since=4, until=5))

    def test_job_runs_once_in_its_period(self) -> None:
        for lock in "lease", "claim":
            first, second = (event("ran", process, job="report", lock=lock, period=100) for process in "ab")
            self.expect("", first, *wait(100), second)
            self.expect("Jobs", first, second)
            self.expect("Jobs", first, kill("a"), second)
            self.expect("Jobs" if lock == "lease" else "", first, SHORT_OUTAGE, second)
            self.expect("Jobs" if lock == "lease" else "", first, event("fault", name="kill_all"), second)
            self.expect("Jobs", SHORT_OUTAGE, first, event("fault", name="terminate"), second)

    def test_job_has_one_leader(self) -> None:
        for lock in "lease", "claim":
            first = event("led", job="billing", lock=lock, since=1, until=3)
            rival = first | {"process": "b", "since": 2, "until": 2}
            self.expect("", first, first | {"since": 3, "until": 4}, rival | {"since": 5, "until": 6})
            self.expect("", first, rival | {"job": "other"})
            self.expect("Leaders", first, rival)
            self.expect("Leaders", rival, kill("stored"), first)
            self.expect("Leaders" if lock == "lease" else "", first, SHORT_OUTAGE, rival)

    def test_jobs_and_leaders_go_on_after_a_fault(self) -> None:
        def stalled(period: int, *events: Event) -> list[str]:
            judge = judged(start("app"), event("competes", "app", job="j", lock="claim", period=period), *events)
            checkers = [checker for checker in judge.checkers if isinstance(checker, Jobs | Leaders)]
            return [problem for checker in checkers for problem, _ in checker.unsettled(audit())]

        ran, recovered = event("ran", "app", job="j", lock="claim", period=3), event("recovered")
        self.assertEqual([], stalled(3, recovered, ran))
        self.assertEqual(["the job j does not run"], stalled(3, ran, recovered))
        self.assertEqual([], stalled(3600, ran, recovered))
        self.assertEqual(["the job j does not run"], stalled(3600, recovered))
        self.assertEqual([], stalled(3, term("app"), recovered))
        led = event("led", "app", job="j", lock="claim", since=0, until=1)
        self.assertEqual([], stalled(0, recovered, led | {"until": 1000}))
        self.assertEqual(["the job j has no leader"], stalled(0, led, recovered))

    def test_resources_may_grow_only_at_first(self) -> None:
        low, high = (event("usage", heap_kib=1, threads=n, descriptors=1, store_kib=1) for n in (20, 40))
        self.expect("", low, high, high, event("end"))
        self.expect("Resources", low, low, high, event("end"))


if __name__ == "__main__":
    unittest.main()
