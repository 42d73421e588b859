"""Checks docs/understand/guarantees.md against a history, and against nothing else.

A history is a series of rounds: a fault, the recovery, and an audit that has every running process's view of one bank.
A checker gets each event in its method on_TYPE, and judges safety there. What must hold eventually is in unsettled():
the run repeats an audit until nothing is unsettled, or until its patience ends.
"""

import itertools
import math
import statistics
from collections import Counter, defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass, field

from history import Event
from values import matches

Violation = tuple[str, list[Event]]
COLD_STARTS = ("start", "start_earlier", "kill_all", "kill_in_turn")
# Seconds, from the manual.
FAILOVER_DELAY, SPRING_DRAIN, GRACE_PERIOD, WRITE_TIMEOUT = 15, 2, 30, 10
# Seconds in which members learn of a start, or of the end of a fault. A dead connection fails its calls within them.
NEWS_TIME = 10
# Writes of two processes that are closer than this count as concurrent: a hybrid clock can run ahead.
CLOCK_MARGIN = 1
# A period begins when the run is recorded. The job can start this much later, after the longest pause.
RUN_DELAY = 60


@dataclass
class Process:
    name: str
    program: str
    leaves: bool  # An agent may announce a restart instead.
    ready: float = math.inf
    resumed: float = -math.inf
    isolated_until: float = -math.inf  # The end of a cut from all others that outlasts a write's wait for its copy.
    stop: Event = field(default_factory=dict)
    exited: float = math.inf

    @property
    def application(self) -> bool:
        return self.program != "agent"

    @property
    def serves_until(self) -> float:
        drain = SPRING_DRAIN if self.program == "spring" and not self.killed else 0
        return float(self.stop.get("at", math.inf) + drain)

    @property
    def killed(self) -> bool:
        return self.stop.get("signal") == "SIGKILL"


class Context:
    """What the operator has done so far.

    A cold start, a kill, an outage or a firewall disturbs the pool until the next audit, and at least for NEWS_TIME
    after its end. TERM, restarts and rollouts do not.
    """

    def __init__(self) -> None:
        self.processes: dict[str, Process] = {}
        self.fault: Event = {}
        self.outage = 0
        self.recovered = 0.0
        self.partitions = 0
        self.disturbed_until = -math.inf
        self.healed = 0.0
        self.jobs: dict[str, list[Event]] = defaultdict(list)

    def on_competes(self, event: Event) -> None:
        self.jobs[event["process"]].append(event)

    def on_setup(self, event: Event) -> None:
        self.partitions = event["partitions"]

    def on_start(self, event: Event) -> None:
        self.processes[event["process"]] = Process(event["name"], event["program"], event["leaves"])

    def on_ready(self, event: Event) -> None:
        self.of(event).ready = event["at"]

    def on_signal(self, event: Event) -> None:
        if event["signal"] in ("SIGTERM", "SIGKILL"):
            self.of(event).stop = event
        if event["signal"] == "SIGCONT":
            self.of(event).resumed = event["at"]
        if event["signal"] == "SIGKILL":
            self.disturb(event)

    def on_firewall(self, event: Event) -> None:
        self.disturb(event)

    def on_healed(self, event: Event) -> None:
        self.healed = event["at"]

    def on_audit(self, audit: Event) -> None:
        if self.disturbed_until == math.inf:
            self.disturbed_until = max(audit["at"], self.healed + NEWS_TIME)

    def disturb(self, event: Event) -> None:
        self.disturbed_until, self.healed = math.inf, event["at"]

    def excuse_since(self, time: float) -> str:
        """Why members may have been out of reach between that time and the present."""
        return "fault" if time < self.disturbed_until else ""

    def on_exit(self, event: Event) -> None:
        self.of(event).exited = event["at"]

    def on_fault(self, event: Event) -> None:
        self.fault, self.outage = event, 0
        if event["name"] in COLD_STARTS:
            self.disturb(event)

    def on_outage(self, event: Event) -> None:
        self.outage = event["seconds"]
        if event.get("how") == "cut" and len(event["of"]) == 1 and self.outage >= WRITE_TIMEOUT:
            self.processes[event["of"][0]].isolated_until = event["at"] + self.outage
        self.disturb(event)

    def on_recovered(self, event: Event) -> None:
        self.recovered = event["at"]

    def of(self, event: Event) -> Process:
        return self.processes[event["process"]]

    def applications(self) -> list[str]:
        return [name for name, process in self.processes.items() if process.application and not process.stop]

    def running_jobs(self) -> list[Event]:
        """The jobs that some running application competes for. A leader's period is 0."""
        return list({job["job"]: job for process in self.applications() for job in self.jobs[process]}.values())

    def excuse_for_duplicate(self, event: Event) -> str:
        """A claim excludes only the members that list each other. A lease has no excuse."""
        if event["lock"] == "lease":
            return ""
        return "claim in an outage" if self.outage else "no seed runs" if self.fault["name"] in COLD_STARTS else ""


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


def lacks_copy(operation: Event) -> bool:
    """Tell whether a write has got no second copy, or was refused because it would get none."""
    refused = operation["status"] == 503 and "is cut off" in str(operation.get("answer"))
    return operation["type"] in ("write", "add") and (operation["status"] == 504 or refused)


def any_view(audit: Event) -> Event:
    return dict(next(iter(audit["views"].values())))


def differ(audit: Event, part: str) -> bool:
    return any(view[part] != any_view(audit)[part] for view in audit["views"].values())


class Processes(Checker):
    """A process ends when it is told to, in time and with the right code. It logs no error, and gets no damaged payload."""

    def on_exit(self, event: Event) -> None:
        process = self.context.of(event)
        self.require(process.stop, "a process has ended by itself", event)
        if process.stop and not process.killed:
            code = 143 if process.application else 0 if process.leaves else 1
            self.require(event["code"] == code, f"the exit code after TERM is not {code}", event)
            in_time = event["at"] - process.stop["at"] <= GRACE_PERIOD
            self.require(in_time, f"a process has outlived TERM by {GRACE_PERIOD} s", event)

    def on_log(self, event: Event) -> None:
        self.require(not event["errors"], "a process has logged an error", event)

    def on_damaged(self, event: Event) -> None:
        self.require(False, "a payload has arrived damaged", event)

    def on_stuck(self, event: Event) -> None:
        self.require(False, "the operator could not go on", event)


class Success(Checker):
    """A ready member reads, and writes if it reaches another. Outside a fault, its calls and publishes succeed too."""

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self.reached: set[tuple[str, str]] = set()

    def demand(self, operation: Event, excuse: str = "") -> None:
        if operation["outcome"] == "ok":
            excuse = ""
        elif operation["at"] > self.context.of(operation).serves_until:
            excuse = "the process stops"
        elif operation["status"] is None and operation["began"] < self.context.of(operation).resumed:
            excuse = "paused"
        elif lacks_copy(operation) and operation["began"] < self.context.of(operation).isolated_until:
            excuse = "isolated"
        self.require(
            operation["outcome"] == "ok", f"an operation has failed: {operation['type']}", operation, excuse=excuse
        )

    on_add = on_read = on_lookup = on_save = demand

    def on_write(self, write: Event) -> None:
        if write.get("value") or write.get("port") or write["status"] != 404:  # A deletion may find nothing.
            self.demand(write)

    on_register = on_write

    def on_publish(self, publish: Event) -> None:
        self.demand(publish, self.context.excuse_since(publish["began"]))

    def on_call(self, call: Event) -> None:
        excuse = "" if call["to"] == "partitions" else self.excuse_of_receiver(call)
        self.demand(call, excuse or self.context.excuse_since(call["began"]))

    def excuse_of_receiver(self, call: Event) -> str:
        """Clients call members by name, whether or not those are running."""
        for process, receiver in self.context.processes.items():
            serving = receiver.ready < call["began"] and call["at"] < receiver.serves_until
            if serving and call["to"] == f"members/{receiver.name}":
                pair = call["process"], process
                if call["outcome"] == "ok":
                    self.reached.add(pair)
                known_by = max(receiver.ready, self.context.of(call).ready) + NEWS_TIME
                return "not met yet" if pair not in self.reached and call["began"] < known_by else ""
        return "no receiver"


class Members(Checker):
    """All members list exactly the running processes, with their latest tags. None takes a leave for a failure."""

    def on_audit(self, audit: Event) -> None:
        self.judged += len(audit["views"])

    def unsettled(self, audit: Event) -> Iterator[Violation]:
        if any(view["alive"] != sorted(audit["views"]) for view in audit["views"].values()):
            yield "members do not list exactly the running processes", [excerpt(audit, "alive")]
        for name in {name for view in audit["views"].values() for name in view["failed"]}:
            process = self.context.processes.get(name)
            if process and process.stop and process.leaves and not self.context.excuse_since(process.stop["at"]):
                yield "a member that has left is listed as failed", [process.stop, excerpt(audit, "failed")]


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
            owed = [w for w in tried if w["outcome"] == "ok" and self.count()]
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
        owed = [add for add in adds if add["outcome"] == "ok" and self.count()]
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
                current = matches(view["heard"].get(key), view["map"].get(key))
                if not current:
                    proof = [due.get(key, {}), excerpt(audit, "map", key), excerpt(audit, "heard", key)]
                    yield f"the watcher at {process} has missed a change", proof


class Services(Checker):
    """All catalogs have the last registration of each running process. An instance that is gone stays gone.

    An agent with a store keeps its registrations and deregistrations across a restart.
    """

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self.last: dict[tuple[int, str], Event] = {}
        self.audits: dict[int, Event] = {}
        self.saved: dict[tuple[str, str], Event] = {}

    def on_save(self, event: Event) -> None:
        self.saved[self.context.of(event).name, event["name"]] = event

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
        running = {self.context.processes[process].name for process in audit["views"]}
        for (member, service), saved in self.saved.items():
            ports = {view["saved"][service].get(member) for view in audit["views"].values()}
            if member in running and ports != {saved["port"]}:
                yield "a restart has undone a change of services", [saved, excerpt(audit, "saved", service)]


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
        return "fault" if call["began"] < self.context.disturbed_until else ""

    def unsettled(self, audit: Event) -> Iterator[Violation]:
        applications = self.context.applications()
        for caller in applications:
            for to in ["partitions", *(f"members/{self.context.processes[each].name}" for each in applications)]:
                call = self.last.get((caller, to), {})
                if call.get("outcome") != "ok" or call["began"] < self.context.recovered:
                    yield f"calls from {caller} to {to} do not succeed", [call]


class Topics(Checker):
    """A listener gets a session's messages once and in order, from its first one to the last that was acknowledged.

    Only a fault may put a gap in the place of messages.
    """

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self.last: dict[tuple[str, str], Event] = {}
        self.newest: dict[tuple[str, str], int] = {}
        self.awaited: dict[str, Event] = {}
        self.acknowledged: dict[str, list[Event]] = defaultdict(list)
        self.heard: dict[str, set[int]] = defaultdict(set)
        self.gaps: dict[str, float] = {}

    def on_publish(self, event: Event) -> None:
        if event["outcome"] == "ok" and not self.context.excuse_since(event["began"]):
            self.acknowledged[event["process"]].append(event)
        if (
            event["outcome"] == "ok"
            and self.awaited.get(event["process"], {}).get("began", 0) <= self.context.recovered
        ):
            self.awaited[event["process"]] = event

    def on_delivered(self, event: Event) -> None:
        if "id" in event:
            self.heard[event["process"]].add(event["id"])
        else:
            self.gaps[event["process"]] = event["at"]
            self.require(False, "a topic has a gap", event, excuse=self.context.excuse_since(event["at"]))
        if last := self.last.get((event["process"], event["session"])):
            in_order = event["first"] == last["first"] + last["count"] and event.get("id", math.inf) > last.get("id", 0)
            self.require(in_order, "a message is skipped, repeated or out of order", last, event)
        self.last[event["process"], event["session"]] = event
        self.newest[event["process"], event["session"].split("/")[0]] = event.get("id", 0)

    def missed(self, listener: str) -> Iterator[Event]:
        heard, last_gap = self.heard[listener], self.gaps.get(listener, 0)
        for messages in self.acknowledged.values():
            for sent in itertools.dropwhile(lambda each: each["id"] not in heard, messages):
                due = max(last_gap, self.context.processes[listener].ready) < sent["began"] < self.context.recovered
                if due and sent["id"] not in heard:
                    yield sent

    def unsettled(self, audit: Event) -> Iterator[Violation]:
        for listener in self.context.applications():
            for sent in self.missed(listener):
                yield f"an acknowledged message has not reached {listener}", [sent]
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
        self.last: dict[int, Event] = {}  # Each partition's latest acquisition or release.
        self.written_off: dict[int, str] = {}

    def holders(self, partition: int) -> list[Event]:
        return [
            event
            for event in self.acquired[partition].values()
            if not self.context.of(event).killed and self.context.of(event).exited == math.inf
        ]

    def on_acquired(self, event: Event) -> None:
        others = self.holders(event["partition"])
        self.require(not others, "a partition has two holders", *others, event, excuse=self.excuse())
        self.acquired[event["partition"]][event["process"]] = event
        written_off = self.written_off.pop(event["partition"], "")
        if last := self.last.get(event["partition"]):
            kept = last["type"] == "released" and event["state"] == last["state"]
            excuse = "" if kept else self.excuse() or written_off
            self.require(kept, "a partition has lost its state", last, event, excuse=excuse)
        self.last[event["partition"]] = event
        if self.context.of(event).killed:
            self.write_off("killed with the state")

    def on_released(self, event: Event) -> None:
        self.acquired[event["partition"]].pop(event["process"], None)
        self.last[event["partition"]] = event

    def on_signal(self, event: Event) -> None:
        if self.context.of(event).killed and self.context.of(event).application:
            self.write_off("killed with the state")

    def on_exit(self, event: Event) -> None:
        self.on_signal(event)
        if not self.context.applications():
            self.write_off("no successor")

    def write_off(self, why: str) -> None:
        """Gives up the states that no running process holds, which includes those on their way."""
        self.written_off |= {partition: why for partition in self.last if not self.holders(partition)}

    def on_handled(self, run: Event) -> None:
        if "partition" in run:
            self.require(run["process"] in self.acquired[run["partition"]], "a request ran at no holder", run)

    def excuse(self) -> str:
        if self.context.outage >= FAILOVER_DELAY:
            return "long outage"
        return "no seed runs" if self.context.fault["name"] in COLD_STARTS else ""

    def unsettled(self, audit: Event) -> Iterator[Violation]:
        for partition in range(self.context.partitions if self.context.applications() else 0):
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


class Jobs(Checker):
    """A job of "every" runs once in its period, whoever starts or stops. A frequent one runs again after each fault."""

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self.last: dict[str, Event] = {}

    def on_ran(self, run: Event) -> None:
        last = self.last.get(run["job"], {})
        if last and run["at"] < last["at"] + run["period"] - RUN_DELAY:
            excuse = self.context.excuse_for_duplicate(run)
            self.require(False, "a job has run twice in one period", last, run, excuse=excuse)
        self.last[run["job"]] = run

    def on_audit(self, _: Event) -> None:
        self.judged += sum(job["period"] > 0 for job in self.context.running_jobs())

    def unsettled(self, audit: Event) -> Iterator[Violation]:
        for job in self.context.running_jobs():
            last = self.last.get(job["job"], {})
            since = self.context.recovered if job["period"] < RUN_DELAY else -math.inf
            if job["period"] and last.get("at", -math.inf) <= since:
                yield f"the job {job['job']} does not run", [last or job]


class Leaders(Checker):
    """A job of "lead" runs in one process at a time, and runs after each fault."""

    def __init__(self, context: Context) -> None:
        super().__init__(context)
        self.latest: dict[str, dict[str, Event]] = defaultdict(dict)

    def on_led(self, span: Event) -> None:
        others = [other for process, other in self.latest[span["job"]].items() if process != span["process"]]
        rivals = [other for other in others if other["since"] <= span["until"] and span["since"] <= other["until"]]
        excuse = self.context.excuse_for_duplicate(span) if rivals else ""
        self.require(not rivals, "a job has two leaders", *rivals, span, excuse=excuse)
        self.latest[span["job"]][span["process"]] = span

    def unsettled(self, audit: Event) -> Iterator[Violation]:
        for job in self.context.running_jobs():
            spans = list(self.latest[job["job"]].values())
            if not job["period"] and not any(span["until"] > self.context.recovered for span in spans):
                yield f"the job {job['job']} has no leader", spans[-1:] or [job]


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
        kinds = [Processes, Success, Members, Maps, Counters, Readiness, Watches, Services]
        kinds += [Requests, Topics, Partitions, Leases, Jobs, Leaders]
        self.checkers = [*(kind(self.context) for kind in kinds), self.resources]
        self.origin = 0.0
        self.ended = False

    def read(self, events: Iterable[Event]) -> None:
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
