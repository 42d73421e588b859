"""Checks docs/guarantees.md against a history, and against nothing else.

A history is a series of rounds: a fault, the recovery, and an audit that has every running process's view of one bank.
A checker gets each event in its method on_TYPE, and judges safety there. What must hold eventually is in unsettled():
the run repeats an audit until nothing is unsettled, or until its patience ends.
"""

import math
import statistics
from collections import Counter, defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, field

from history import Event

Violation = tuple[str, list[Event]]
GRACEFUL = ("terminate", "roll_old_names", "roll_new_names", "roll_wrong_key", "upgrade", "downgrade")
COLD_STARTS = ("start", "start_earlier", "kill_all")
PARTITIONS = 8
# Seconds, from the manual.
FAILOVER_DELAY, LEAVE_TIMEOUT, LINK_TIMEOUT = 15, 20, 7.5
# Writes of two processes that are closer than this count as concurrent: a hybrid clock can run ahead.
CLOCK_MARGIN = 1


@dataclass
class Process:
    name: str
    application: bool
    store: bool
    earlier: bool
    stop: Event = field(default_factory=dict)
    exited: float = math.inf

    @property
    def killed(self) -> bool:
        return self.stop.get("signal") == "SIGKILL"


class Context:
    """What the operator has done so far."""

    def __init__(self) -> None:
        self.processes: dict[str, Process] = {}
        self.fault: Event = {}
        self.outage = 0
        self.recovered = 0.0

    def on_start(self, event: Event) -> None:
        self.processes[event["process"]] = Process(
            event["name"], event["application"], event["store"], event["earlier"]
        )

    def on_signal(self, event: Event) -> None:
        if event["signal"] in ("SIGTERM", "SIGKILL"):
            self.of(event).stop = event

    def on_exit(self, event: Event) -> None:
        self.of(event).exited = event["at"]

    def on_fault(self, event: Event) -> None:
        self.fault, self.outage = event, 0

    def on_outage(self, event: Event) -> None:
        self.outage = event["seconds"]

    def on_recovered(self, event: Event) -> None:
        self.recovered = event["at"]

    def of(self, event: Event) -> Process:
        return self.processes[event["process"]]

    def applications(self) -> list[str]:
        return [name for name, process in self.processes.items() if process.application and not process.stop]

    def excuse_for_loss(self, write: Event) -> str:
        writer = self.of(write)
        if writer.killed and not writer.store:
            return "killed without a store"
        if writer.earlier and writer.stop and write["at"] > writer.stop["at"]:
            return "leave of the earlier release"
        return ""


class Checker:
    def __init__(self, context: Context) -> None:
        self.context = context
        self.judged = 0
        self.excused: Counter[str] = Counter()
        self.violations: list[Violation] = []

    def count(self, excuse: str = "") -> bool:
        if excuse:
            self.excused[excuse] += 1
        else:
            self.judged += 1
        return not excuse

    def require(self, holds: object, otherwise: str, *proof: Event, excuse: str = "") -> None:
        if self.count(excuse) and not holds:
            self.violations.append((otherwise, list(proof)))

    def unsettled(self, audit: Event) -> Iterator[Violation]:
        return iter(())


def excerpt(audit: Event, part: str, key: str = "") -> Event:
    """What each process said about one thing."""
    said = {process: view[part].get(key) if key else view[part] for process, view in audit["views"].items()}
    return {"type": "audit", "at": audit["at"], "bank": audit["bank"], f"{part} {key}".strip(): said}


def any_view(audit: Event) -> Event:
    return dict(next(iter(audit["views"].values())))


def differ(audit: Event, part: str) -> bool:
    return any(view[part] != any_view(audit)[part] for view in audit["views"].values())


class Members(Checker):
    """Processes start and stop when they are told to. All list exactly the running ones, with their latest tags."""

    def on_exit(self, event: Event) -> None:
        self.require(self.context.of(event).stop, "a process has ended by itself", event)

    def on_stuck(self, event: Event) -> None:
        self.require(False, "the operator could not go on", event)

    def on_audit(self, audit: Event) -> None:
        self.judged += len(audit["views"])

    def unsettled(self, audit: Event) -> Iterator[Violation]:
        if any(view["alive"] != sorted(audit["views"]) for view in audit["views"].values()):
            yield "members do not list exactly the running processes", [excerpt(audit, "alive")]


class Maps(Checker):
    """Each key ends with the value of a write that no acknowledged write has followed. A deletion writes None."""

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self.audits: dict[int, Event] = {}
        self.writes: dict[int, dict[str, list[Event]]] = defaultdict(lambda: defaultdict(list))

    def on_write(self, write: Event) -> None:
        if write["outcome"] != "failed":
            self.writes[write["bank"]][write["key"]].append(write)

    def on_audit(self, audit: Event) -> None:
        last, writes = self.audits.get(audit["bank"]), self.writes.pop(audit["bank"], {})
        before, after = any_view(last)["map"] if last else {}, any_view(audit)["map"]
        for key in {**writes, **before, **after}:
            tried = writes.get(key, [])
            owed = [w for w in tried if w["outcome"] == "ok" and self.count(self.context.excuse_for_loss(w))]
            allowed = [w["value"] for w in tried if not any(self.follows(later, w) for later in owed)]
            allowed += [] if owed else [before.get(key)]
            if not any(view["map"].get(key) in allowed for view in audit["views"].values()):
                proof = [*tried[-3:], excerpt(audit, "map", key)]
                if owed:
                    self.violations.append(("an acknowledged write is lost", proof))
                else:
                    proof += [excerpt(last, "map", key)] if last else []
                    self.violations.append(("a key has changed without a write", proof))
        self.audits[audit["bank"]] = audit

    def follows(self, later: Event, write: Event) -> bool:
        ended = write["at"] if write["outcome"] == "ok" else self.context.of(write).exited
        return bool(later["began"] > ended + (0 if later["process"] == write["process"] else CLOCK_MARGIN))

    def unsettled(self, audit: Event) -> Iterator[Violation]:
        for view in audit["views"].values():
            for key, _ in sorted(view["map"].items() ^ any_view(audit)["map"].items())[:1]:
                yield "members disagree on a key", [*self.writes[audit["bank"]][key][-3:], excerpt(audit, "map", key)]


class Counters(Checker):
    """A counter grows by all acknowledged additions, and at most by those that may have happened."""

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self.values: Counter[int] = Counter()
        self.adds: dict[int, list[Event]] = defaultdict(list)

    def on_add(self, add: Event) -> None:
        if add["outcome"] != "failed":
            self.adds[add["bank"]].append(add)

    def on_audit(self, audit: Event) -> None:
        before, adds = self.values[audit["bank"]], self.adds.pop(audit["bank"], [])
        owed = [add for add in adds if add["outcome"] == "ok" and self.count(self.context.excuse_for_loss(add))]
        after = self.values[audit["bank"]] = any_view(audit)["counter"]
        if not differ(audit, "counter") and not len(owed) <= after - before <= len(adds):
            last_of_each = {add["process"]: add for add in owed}.values()
            problem = f"a counter is {after}, not {before + len(owed)} to {before + len(adds)}"
            self.violations.append((problem, [*last_of_each, excerpt(audit, "counter")]))

    def unsettled(self, audit: Event) -> Iterator[Violation]:
        if differ(audit, "counter"):
            yield "members disagree on a counter", [excerpt(audit, "counter")]


class Readiness(Checker):
    """A member that has said that it is ready reads what all members had at the last audit."""

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self.audits: dict[int, Event] = {}

    def on_audit(self, audit: Event) -> None:
        self.audits[audit["bank"]] = audit

    def on_read(self, read: Event) -> None:
        if read["outcome"] == "ok":
            audit = self.audits[read["bank"]]
            self.require(
                read["answer"] == any_view(audit)["map"].get(read["key"]),
                "a ready member lacks the pool's state",
                excerpt(audit, "map", read["key"]),
                read,
                excuse="earlier release" if self.context.of(read).earlier else "",
            )


class Watches(Checker):
    """The last change that a watcher has heard of a key is its member's value. It misses none without a gap."""

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self.puts: dict[int, list[Event]] = defaultdict(list)

    def on_write(self, write: Event) -> None:
        if write["value"]:
            self.puts[write["bank"]].append(write)

    def on_audit(self, audit: Event) -> None:
        self.judged += sum(len(self.due(audit["bank"], view)) for view in audit["views"].values())
        self.puts.pop(audit["bank"], None)

    def due(self, bank: int, view: Event) -> dict[str, Event]:
        since = view["watched_since"] or math.inf
        return {p["key"]: p for p in self.puts[bank] if p["began"] > since and view["map"].get(p["key"]) == p["value"]}

    def unsettled(self, audit: Event) -> Iterator[Violation]:
        for process, view in audit["views"].items():
            due = self.due(audit["bank"], view)
            for key in {**due, **view["heard"]}:
                if view["heard"].get(key) != view["map"].get(key) and not self.context.processes[process].earlier:
                    proof = [due.get(key, {}), excerpt(audit, "map", key), excerpt(audit, "heard", key)]
                    yield f"the watcher at {process} has missed a change", proof


class Services(Checker):
    """All catalogs have the last registration of each running process. An instance that is gone stays gone."""

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self.last: dict[tuple[int, str], Event] = {}
        self.audits: dict[int, Event] = {}

    def on_register(self, event: Event) -> None:
        if event["outcome"] != "failed":
            self.last[event["bank"], event["process"]] = event

    def on_audit(self, audit: Event) -> None:
        self.audits[audit["bank"]] = audit
        self.judged += sum((audit["bank"], process) in self.last for process in audit["views"])

    def on_lookup(self, lookup: Event) -> None:
        if lookup["outcome"] == "ok":
            audit = self.audits[lookup["bank"]]
            self.require(
                lookup["answer"].items() <= any_view(audit)["service"].items(),
                "a look-up returns an instance that was gone",
                excerpt(audit, "service"),
                lookup,
                excuse="earlier release" if self.context.of(lookup).earlier else "",
            )

    def unsettled(self, audit: Event) -> Iterator[Violation]:
        listed, proof = dict(any_view(audit)["service"]), excerpt(audit, "service")
        if differ(audit, "service"):
            yield "catalogs differ", [proof]
        for process in audit["views"]:
            last, port = self.last.get((audit["bank"], process)), listed.pop(self.context.processes[process].name, None)
            if last and last["outcome"] == "ok" and last["port"] != port:
                yield "a catalog lacks the last registration", [last, proof]
        if listed:
            yield "a catalog has an instance of a member that is gone", [proof]


class Requests(Checker):
    """A handler runs at most once, and never for a call that failed as "not run". A leave lets it finish."""

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self.runs: dict[int, Event] = {}
        self.refused: dict[int, Event] = {}
        self.last: dict[tuple[str, str], Event] = {}

    def on_handled(self, run: Event) -> None:
        if other := self.runs.get(run["id"]) or self.refused.get(run["id"]):
            self.violations.append(("a handler ran twice, or for a refused call", [other, run]))
        self.runs[run["id"]] = run

    def on_call(self, call: Event) -> None:
        run = self.runs.get(call["id"], {})
        self.last[call["process"], call["to"]] = call
        if call["outcome"] == "ok":
            self.require(run and call["answer"] == str(call["id"]), "a reply is not that of its request", run, call)
        elif call["outcome"] == "failed":
            self.refused[call["id"]] = call
            self.require(not run, "a handler ran for a refused call", run, call)
        elif run and self.context.of(run).stop.get("signal") == "SIGTERM":
            self.require(False, "a leave has abandoned a call", run, call, excuse=self.excuse(call, run))

    def excuse(self, call: Event, run: Event) -> str:
        if self.context.of(call).stop:
            return "the caller stops"
        if self.context.of(call).earlier or self.context.of(run).earlier:
            return "earlier release"
        return "stalled" if call["at"] - call["began"] > LINK_TIMEOUT else ""

    def unsettled(self, audit: Event) -> Iterator[Violation]:
        applications = self.context.applications()
        for caller in applications:
            for to in ["partitions", *(f"members/{self.context.processes[each].name}" for each in applications)]:
                call = self.last.get((caller, to), {})
                if call.get("outcome") != "ok" or call["began"] < self.context.recovered:
                    yield f"calls from {caller} to {to} do not succeed", [call]


class Topics(Checker):
    """A listener gets each message of a session once and in order, or a gap in its place."""

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self.last: dict[tuple[str, str], Event] = {}
        self.newest: dict[tuple[str, str], int] = {}
        self.awaited: dict[str, Event] = {}

    def on_publish(self, event: Event) -> None:
        if (
            event["outcome"] == "ok"
            and self.awaited.get(event["process"], {}).get("began", 0) <= self.context.recovered
        ):
            self.awaited[event["process"]] = event

    def on_delivered(self, event: Event) -> None:
        if last := self.last.get((event["process"], event["session"])):
            in_order = event["first"] == last["first"] + last["count"] and event.get("id", math.inf) > last.get("id", 0)
            self.require(in_order, "a message is skipped, repeated or out of order", last, event)
        self.last[event["process"], event["session"]] = event
        self.newest[event["process"], event["session"].split("/")[0]] = event.get("id", 0)

    def unsettled(self, audit: Event) -> Iterator[Violation]:
        for publisher in self.context.applications():
            sent = self.awaited.get(publisher, {})
            for listener in self.context.applications():
                newest = self.newest.get((listener, self.context.processes[publisher].name), 0)
                if sent.get("began", 0) <= self.context.recovered or newest < sent["id"]:
                    yield f"messages of {publisher} do not reach {listener}", [sent]


class Partitions(Checker):
    """A partition has one holder, which gets the state of the one before, and handles its requests."""

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self.acquired: dict[int, dict[str, Event]] = defaultdict(dict)
        self.released: dict[int, Event] = {}

    def holders(self, partition: int) -> list[Event]:
        return [
            event
            for event in self.acquired[partition].values()
            if not self.context.of(event).killed and self.context.of(event).exited == math.inf
        ]

    def on_acquired(self, event: Event) -> None:
        others = self.holders(event["partition"])
        self.require(not others, "a partition has two holders", *others, event, excuse=self.excuse(event, *others))
        self.acquired[event["partition"]][event["process"]] = event
        if release := self.released.pop(event["partition"], None):
            self.require(
                event["state"] == release["state"],
                "a handover has lost the state",
                release,
                event,
                excuse=self.excuse(event, release) or self.excuse_for_loss(release, event),
            )

    def on_released(self, event: Event) -> None:
        self.acquired[event["partition"]].pop(event["process"], None)
        if self.context.applications():
            self.released[event["partition"]] = event

    def on_handled(self, run: Event) -> None:
        if "partition" in run:
            self.require(run["process"] in self.acquired[run["partition"]], "a request ran at no holder", run)

    def excuse(self, *events: Event) -> str:
        if any(self.context.of(event).earlier for event in events):
            return "earlier release"
        if self.context.outage >= FAILOVER_DELAY:
            return "long outage"
        return "no seed runs" if self.context.fault["name"] in COLD_STARTS else ""

    def excuse_for_loss(self, release: Event, acquisition: Event) -> str:
        if self.context.fault["name"] not in GRACEFUL:
            return "fault during the move"
        return (
            "leave timeout"
            if acquisition["at"] - self.context.of(release).stop.get("at", math.inf) > LEAVE_TIMEOUT
            else ""
        )

    def unsettled(self, audit: Event) -> Iterator[Violation]:
        for partition in range(PARTITIONS if self.context.applications() else 0):
            if len(holders := self.holders(partition)) != 1:
                yield f"partition {partition} has {len(holders)} holders", holders


class Leases(Checker):
    """A lease never has two holders, tokens rise, and it has a holder again after each fault."""

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self.spans: dict[tuple[str, float], Event] = {}

    def on_held(self, span: Event) -> None:
        self.spans.pop((span["process"], span["since"]), None)
        clashes = [
            other for other in self.spans.values() if not (self.precedes(other, span) or self.precedes(span, other))
        ]
        self.require(not clashes, "a lease has two holders, or its token has not risen", *clashes[-1:], span)
        self.spans[span["process"], span["since"]] = span

    @staticmethod
    def precedes(first: Event, second: Event) -> bool:
        return bool(first["until"] < second["since"] and first["token"] < second["token"])

    def unsettled(self, audit: Event) -> Iterator[Violation]:
        if len(audit["views"]) > 1 and not any(span["until"] > self.context.recovered for span in self.spans.values()):
            yield "the lease has no holder", list(self.spans.values())[-1:]


class Resources(Checker):
    """A process holds about as much in the last third of its life as in the second. The first is for warming up."""

    GROWTH = 1.2
    NOISE = (("heap_kib", 2048), ("threads", 6), ("descriptors", 8), ("store_kib", 1024))  # Guesses.

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self.samples: dict[str, list[Event]] = defaultdict(list)
        self.report: list[str] = []

    def on_usage(self, sample: Event) -> None:
        self.samples[sample["process"]].append(sample)

    def on_end(self, _: Event) -> None:
        for process, samples in self.samples.items():
            thirds = [samples[len(samples) * i // 3 : len(samples) * (i + 1) // 3] for i in range(3)]
            for name, noise in self.NOISE if all(thirds) else ():
                first, second, last = (statistics.median_low(sample[name] for sample in third) for third in thirds)
                self.report.append(
                    f"{process} {name}: {first}, {second}, {last} (medians of thirds, {len(samples)} samples)"
                )
                self.require(last <= second * self.GROWTH + noise, f"{name} keeps growing", thirds[1][0], samples[-1])


class Judge:
    """All checkers of one history."""

    def __init__(self) -> None:
        self.context = Context()
        self.resources = Resources(self.context)
        kinds = Members, Maps, Counters, Readiness, Watches, Services, Requests, Topics, Partitions, Leases
        self.checkers = [*(kind(self.context) for kind in kinds), self.resources]
        self.origin = 0.0
        self.ended = False

    def read(self, events: Iterator[Event]) -> None:
        for event in events:
            if self.ended:
                return
            self.origin, self.ended = self.origin or event["at"], event["type"] == "end"
            if event["type"] == "audit":
                for checker in self.checkers:
                    checker.violations += checker.unsettled(event)
            for reader in self.context, *self.checkers:
                if method := getattr(reader, "on_" + event["type"], None):
                    method(event)

    def settled(self, audit: Event) -> bool:
        return not any(any(checker.unsettled(audit)) for checker in self.checkers)

    def violations(self) -> list[Violation]:
        return [violation for checker in self.checkers for violation in checker.violations]
