"""The clients of one process. They work from its first "ready" until it is gone.

Convergence can be judged only on data at rest, but clients never pause. So there are three banks, each a map, a counter
and a service. Clients change one bank while the one before it is audited, and they read the last one that was audited.
Keys are reused, so that the state stops growing.
"""

import contextlib
import http.client
import itertools
import json
import random
import threading
import time
from collections import deque
from collections.abc import Callable, Iterator
from concurrent.futures import ThreadPoolExecutor
from typing import Any
from urllib.parse import quote

from history import Event, History
from hosts import Failure, Host, Http
from values import MAX_KEY, MAX_MESSAGE, MAX_REQUEST, MAX_VALUE, draw_size, padded, summary

BANKS = 3
KEYS = 2000
FAST, SLOW = 0.005, 0.3  # Mean seconds between two writes of a client.
BURST_WRITERS, BURST_WRITES, BURST_MESSAGES = 4, 30, 30
SAVED_SERVICES = ("kept", "withdrawn")
NO_EFFECT = (0, 404, 429)  # A 503 may also come from a member that stops in the middle of a write.


class Workload:
    """What the clients of a pool share."""

    def __init__(self, history: History, large: bool) -> None:
        self.history, self.large = history, large
        self.ids = itertools.count(1)
        self.keys = [itertools.cycle(range(KEYS)) for _ in range(BANKS)]
        self.bank = 0
        self.audited: tuple[int, list[str]] | None = None  # A bank and its keys.
        self.applications: list[str] = []
        self.sending = True
        self.leaving = ""  # The application that has got TERM.
        self.used_keys: list[deque[str]] = [deque(maxlen=KEYS) for _ in range(BANKS)]

    @contextlib.contextmanager
    def without_messages(self) -> Iterator[None]:
        """Calls and publishes would queue behind a transfer of the largest size, and time out on a busy machine."""
        self.sending = False
        yield
        self.sending = True

    def next_key(self, bank: int) -> str:
        number = next(self.keys[bank])
        key = f"k{number}".ljust(MAX_KEY if number % 100 == 99 else 0, "x")
        self.used_keys[bank].append(key)
        return key


class Clients:
    def __init__(self, workload: Workload, process: str, host: Host, application: bool, seed: float) -> None:
        self.workload, self.process, self.host, self.application = workload, process, host, application
        self.random = random.Random(seed)
        self.listening, self.ready, self.gone = threading.Event(), threading.Event(), threading.Event()
        self.writing, self.publishing = threading.Lock(), threading.Lock()
        self.fast_until = 0.0
        self.last_key = ""
        self.watch: Event = {"since": None, "heard": {}}
        steps = [self.write, self.read, self.follow]
        steps += [self.call, self.call_leaver, self.call_key, self.publish] if application else []
        self.threads = [threading.Thread(target=self.repeat, args=[step], daemon=True) for step in steps]
        self.prober = threading.Thread(target=self.start_when_ready, daemon=True)

    def start_when_ready(self) -> None:
        with contextlib.closing(Http(self.host)) as connection:
            while (status := connection.ask("GET", "/readyz")[0]) != 200:
                if status:
                    self.listening.set()
                if self.gone.wait(0.25):
                    return
        self.workload.history.record("ready", process=self.process)
        for thread in self.threads:
            thread.start()
        self.listening.set()
        self.ready.set()

    def stop(self) -> None:
        self.gone.set()
        for thread in self.prober, *self.threads:
            if thread.is_alive():
                thread.join()

    def hurry(self, seconds: float) -> None:
        self.fast_until = time.monotonic() + seconds

    def publish_burst(self) -> None:
        """Publishes at full speed, and ends with the largest message."""
        if self.application and self.ready.is_set():
            with contextlib.closing(Http(self.host)) as connection, self.publishing:
                for size in [0] * BURST_MESSAGES + [MAX_MESSAGE]:
                    self.send(connection, "publish", "topics/news", size)

    def write_burst(self, copied: bool) -> None:
        """Writes at full speed on several connections, each of which ends with the largest values.

        Writes that wait for no copy leave the most to a shutdown, and complete during a cut.
        """

        def write(bank: int) -> None:
            with contextlib.closing(Http(self.host)) as connection:
                for size in [0] * BURST_WRITES + [MAX_VALUE] * 2:
                    self.put(connection, bank, self.workload.next_key(bank), size, copied)

        if self.ready.is_set():
            with ThreadPoolExecutor(BURST_WRITERS) as threads:
                list(threads.map(write, [self.workload.bank] * BURST_WRITERS))

    def save_services(self) -> None:
        """Registers two services that no other client touches, and withdraws one. A restart must keep both changes."""
        kept, withdrawn = SAVED_SERVICES
        with contextlib.closing(Http(self.host)) as connection:
            for name in kept, withdrawn:
                service = {"name": name, "port": 1 + next(self.workload.ids) % 65535}
                self.perform(connection, "save", "POST agent/services", service, **service)
            self.perform(connection, "save", f"DELETE agent/services/{withdrawn}", name=withdrawn, port=None)

    def call_with_largest_request(self, name: str) -> None:
        number, to = next(self.workload.ids), f"members/{name}"
        body = {"value": str(number), "size": MAX_REQUEST}
        with contextlib.closing(Http(self.host)) as connection, self.workload.without_messages():
            self.perform(connection, "call", f"POST {to}", body, id=number, to=to, size=MAX_REQUEST)

    def repeat(self, step: Callable[[Http], None]) -> None:
        with contextlib.closing(Http(self.host)) as connection:
            while not self.gone.is_set():
                step(connection)
                hurried = time.monotonic() < self.fast_until or step == self.call_leaver
                pause = (FAST if hurried else SLOW) if step == self.write else (0.1 if hurried else 0.7)
                self.gone.wait(self.random.uniform(0, 2 * pause))

    def perform(self, connection: Http, kind: str, request: str, body: object = None, **fields: object) -> None:
        began = time.monotonic()
        method, path = request.split()
        status, answer = connection.ask(method, "/v1/" + path, body)
        if method == "GET" and status == 404:
            status, answer = 200, {}
        if status == 200 and method == "GET":
            answer = ports(answer) if kind == "lookup" else summary(answer.get("value"))
        elif status == 200 and kind != "call":
            answer = None
        outcome = "ok" if status == 200 else "failed" if status in NO_EFFECT else "unknown"
        if (kind, method, status) == ("write", "DELETE", 404):
            outcome = "ok"  # The key was not here, and the deletion covers a value that is on its way.
        fields |= {"outcome": outcome, "status": status, "answer": answer}
        self.workload.history.record(kind, process=self.process, began=began, **fields)

    def write(self, connection: Http) -> None:
        with self.writing:
            bank, number = self.workload.bank, next(self.workload.ids)
            (kind,) = self.random.choices(
                ["put", "overwrite", "delete", "add", "register", "deregister"], [12, 1, 2, 3, 1, 0.5]
            )
            if kind == "add":
                self.perform(connection, "add", f"POST state/counters/counter{bank}/add", {"amount": 1}, bank=bank)
            elif kind == "register":
                service = {"name": f"service{bank}", "port": 1 + number % 65535}
                self.perform(connection, "register", "POST agent/services", service, bank=bank, port=service["port"])
            elif kind == "deregister":
                self.perform(connection, "register", f"DELETE agent/services/service{bank}", bank=bank, port=None)
            else:
                if kind == "put" or not self.last_key:
                    self.last_key = self.workload.next_key(bank)
                elif self.workload.used_keys[bank] and self.random.random() < 0.5:
                    self.last_key = self.random.choice(self.workload.used_keys[bank])  # An absent member may have it.
                if kind == "delete":
                    request = f"DELETE state/maps/map{bank}/{self.last_key}"
                    self.perform(connection, "write", request, bank=bank, key=self.last_key, value=None)
                else:
                    self.put(connection, bank, self.last_key, draw_size(self.random, MAX_VALUE))

    def put(self, connection: Http, bank: int, key: str, size: int, copied: bool = True) -> None:
        value = padded(next(self.workload.ids), size if self.workload.large else 0)
        request = f"PUT state/maps/map{bank}/{key}" + ("" if copied else "?confirm=0")
        self.perform(connection, "write", request, {"value": value}, bank=bank, key=key, value=summary(value))

    def read(self, connection: Http) -> None:
        if self.workload.audited:
            bank, keys = self.workload.audited
            key = self.random.choice(keys or ["k0"])
            self.perform(connection, "read", f"GET state/maps/map{bank}/{key}", bank=bank, key=key)
            self.perform(connection, "lookup", f"GET services/service{bank}", bank=bank)

    def call(self, connection: Http) -> None:
        self.send(connection, "call", "members/" + self.random.choice(self.workload.applications))

    def call_leaver(self, connection: Http) -> None:
        if name := self.workload.leaving:
            self.send(connection, "call", "members/" + name, 0)

    def call_key(self, connection: Http) -> None:
        self.send(connection, "call", "partitions")

    def publish(self, connection: Http) -> None:
        with self.publishing:
            self.send(connection, "publish", "topics/news")

    def send(self, connection: Http, kind: str, to: str, size: int | None = None) -> None:
        """The application pads the number to that size, which by default is drawn."""
        if not self.workload.sending:
            return
        number = next(self.workload.ids)
        size = draw_size(self.random, MAX_MESSAGE) if size is None else size
        body = {"value": str(number), "size": size if self.workload.large else 0}
        self.perform(connection, kind, f"POST {to}", body, id=number, to=to, size=body["size"])

    def follow(self, connection: Http) -> None:
        """Keeps the last change of each key since the stream's start, or since its last gap."""
        with contextlib.suppress(OSError, ValueError, http.client.HTTPException), contextlib.closing(connection):
            connection.request("GET", "/v1/stream?kind=state&type=map")
            for line in connection.getresponse():
                if line.startswith((b"retry:", b"event: gap")):
                    self.watch = {"since": time.monotonic(), "heard": {}}
                elif line.startswith(b"data:") and "key" in (change := json.loads(line[5:])):
                    heard = summary(change.get("value")) or change.get("bytes") or None
                    self.watch["heard"].setdefault(change["collection"], {})[change["key"]] = heard
        self.watch = {"since": None, "heard": {}}

    def instances(self, connection: Http, service: str) -> dict[str, int]:
        status, answer = connection.ask("GET", f"/v1/services/{service}")
        if status not in (200, 404):
            raise Failure(f"{self.process} has no catalog: {answer}")
        return ports(answer)

    def view(self, bank: int) -> Event:
        """All that the process says about a bank and about the members."""
        with contextlib.closing(Http(self.host)) as connection:
            pages = [connection.get(first := f"/v1/state/maps/map{bank}?limit=1000")]
            while cursor := pages[-1].get("next"):
                pages.append(connection.get(f"{first}&cursor={quote(cursor)}"))
            members, watch = connection.get("/v1/members")["members"], self.watch
            return {
                "map": {entry["key"]: summary(entry["value"]) for page in pages for entry in page["entries"]},
                "counter": connection.get(f"/v1/state/counters/counter{bank}")["value"],
                "service": self.instances(connection, f"service{bank}"),
                "saved": {name: self.instances(connection, name) for name in SAVED_SERVICES},
                "alive": processes(members, "alive"),
                "failed": processes(members, "failed"),
                "watched_since": watch["since"],
                "heard": dict(watch["heard"].get(f"map{bank}", {})),
            }


def processes(members: list[Event], status: str) -> list[str]:
    return sorted(member["tags"].get("process", "") for member in members if member["status"] == status)


def ports(answer: Any) -> dict[str, int]:
    """The instances on live members. An agent also lists those on failed members, and marks them in their first check."""
    return {
        instance["member"]: instance["port"]
        for instance in answer.get("instances", [])
        if [check["output"] for check in instance.get("checks", [])[:1]] != ["Agent not live or unreachable"]
    }
