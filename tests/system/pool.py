"""A pool of real processes, and what an operator can do with each."""

import base64
import itertools
import os
import random
import re
import signal
import subprocess
import threading
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass
from pathlib import Path

from builds import JAVA_ENVIRONMENT, JDK, Build
from clients import Clients, Workload
from history import History
from hosts import Failure, Host, Http, make_certificate, run, wait_until
from values import MAX_STATE

# The error level of the agent and of Logback, an uncaught exception, and a JVM's own errors.
LOGGED_ERROR = re.compile(r"\[ERR\]| ERROR |^Exception in thread|java\.lang\.\w+Error\b")
PARTITIONS = 1024  # Hearsay's default.


@dataclass(frozen=True)
class Setup:
    agents: int
    applications: tuple[str, ...]  # Each is "spring" or "plain".
    stores: bool
    tls: bool
    soak: bool  # One agent and one application are never stopped. Values are small, so that a leak stands out.
    slow_database: bool  # The callbacks of all partitions are slow, so the applications raise their concurrency.

    @property
    def lone(self) -> bool:
        return self.agents + len(self.applications) == 1


@dataclass(frozen=True)
class Revision:
    """What a rollout changes."""

    build: Build
    secrets: Path


class Member:
    """A name with its host and disk, and its latest process."""

    id: str
    revision: Revision
    process: subprocess.Popen[bytes]
    clients: Clients
    reaper: threading.Thread
    log_lines_read: int

    def __init__(self, name: str, kind: str, disk: Path) -> None:
        self.name, self.kind, self.disk = name, kind, disk
        self.application = kind != "agent"
        self.host = Host()
        self.starts = 0
        self.announces_restart = False
        disk.mkdir(0o700)

    def is_bound(self) -> bool:
        """Whether the gossip port is open. An application that waits in open() has no HTTP server yet."""
        return bool(run(*self.host.enter, "ss", "-Hltn", "sport = 7946"))

    def is_serving(self) -> bool:
        return self.starts > 0 and self.clients.ready.is_set() and not self.clients.gone.is_set()


class Pool:
    def __init__(self, folder: Path, setup: Setup, build: Build, earlier: Build | None, chance: random.Random) -> None:
        self.folder, self.setup, self.build, self.earlier, self.random = folder, setup, build, earlier, chance
        self.history = History(folder / "history.jsonl")
        self.workload = Workload(self.history, large=not setup.soak)
        self.numbers = itertools.count(1)
        self.members: list[Member] = []
        for kind in ("agent",) * setup.agents + setup.applications:
            self.add(kind)
        self.voters = [] if setup.lone else [member.name for member in self.members if not member.application]
        self.spared = [self.members[0], self.members[-1]] if setup.soak else []
        self.secrets = self.new_secrets()

    def new_secrets(self) -> Path:
        folder = self.folder / f"secrets{next(self.numbers)}"
        make_certificate(folder)
        (folder / "key").write_bytes(base64.b64encode(self.random.randbytes(32)))
        return folder

    def add(self, kind: str) -> Member:
        name = f"{kind}{next(self.numbers)}"
        self.members.append(Member(name, kind, self.folder / name))
        self.workload.applications = [member.name for member in self.members if member.application]
        return self.members[-1]

    def remove(self, member: Member) -> None:
        self.members.remove(member)
        self.workload.applications = [each.name for each in self.members if each.application]
        member.host.remove()
        agents = [each for each in self.members if not each.application and each.is_serving()]
        if member.announces_restart and agents:
            # As the manual says. The others would expect it back, and report a loss when they all stop.
            with closing(Http(agents[0].host)) as connection:
                connection.ask("POST", f"/v1/members/{member.name}/force-leave", {})

    def victims(self) -> list[Member]:
        """The members that may be stopped, in random order."""
        members = [member for member in self.members if member not in self.spared]
        return self.random.sample(members, len(members))

    def start(self, member: Member, revision: Revision) -> None:
        member.starts += 1
        member.id, member.revision = f"{member.name}.{member.starts}", revision
        member.log_lines_read = 0
        variables = {
            "PROCESS": member.id,
            "HISTORY": str(self.history.file),
            "HEARSAY_NAME": member.name,
            "HEARSAY_TAGS_PROCESS": member.id,
            "HEARSAY_ADVERTISE": member.host.address,
            "HEARSAY_SEEDS": ",".join(other.host.address for other in self.members if other != member),
            "HEARSAY_VOTERS": ",".join(self.voters),
            "HEARSAY_ENCRYPT": "" if self.setup.tls else (revision.secrets / "key").read_text(),
        }
        environment = {**os.environ, **JAVA_ENVIRONMENT, **{name: value for name, value in variables.items() if value}}
        commands = {"agent": self.agent_command, "spring": self.spring_command, "plain": self.plain_command}
        command = commands[member.kind](revision)
        member.announces_restart = "-leave-on-terminate=false" in command
        self.history.record(
            "start",
            process=member.id,
            name=member.name,
            program=member.kind,
            leaves=not member.announces_restart,
        )
        with open(self.folder / f"{member.id}.log", "w") as log:
            print(*command, variables, file=log, flush=True)
            member.process = subprocess.Popen(
                member.host.enter + command,
                env=environment,
                cwd=member.disk,
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,  # Linux shares the processors among sessions, so a busy neighbour starves no member.
            )
        member.clients = Clients(self.workload, member.id, member.host, member.application, self.random.random())
        member.clients.prober.start()
        member.reaper = threading.Thread(target=self.reap, args=[member], daemon=True)
        member.reaper.start()

    def agent_command(self, revision: Revision) -> list[str]:
        command = [*revision.build.agent(), "agent", "-environment", f"-leave-on-terminate={self.toss()}"]
        if self.setup.stores:
            command += ["-data-dir=.", "-state-file=state", f"-state-sync={self.toss()}"]
        if self.setup.tls:
            command += [
                f"-tls-cert={revision.secrets}/tls.crt",
                f"-tls-key={revision.secrets}/tls.key",
                f"-tls-ca={revision.secrets}/ca.crt",
                "-tls-peers=member.test",
            ]
        return command

    def application_properties(self, revision: Revision) -> list[str]:
        largest = MAX_STATE // 16 if self.workload.large else 0
        return [
            "-Djobs=true",
            f"-DslowDatabase={self.setup.slow_database}",
            f"-DstateBytes={largest}",
        ]

    def plain_command(self, revision: Revision) -> list[str]:
        properties = self.application_properties(revision)
        if self.setup.stores:
            properties += ["-Dstore=state", f"-Dsync={self.toss()}"]
        if self.setup.tls:
            properties += [f"-Dtls={revision.secrets}"]
        return revision.build.plain(*properties)

    def spring_command(self, revision: Revision) -> list[str]:
        command = revision.build.spring(*self.application_properties(revision))
        if self.setup.stores:
            command += ["--hearsay.state.file=state", f"--hearsay.state.sync={self.toss()}"]
        if self.setup.tls:
            bundle = "--spring.ssl.bundle.pem.pool"
            command += [
                f"{bundle}.keystore.certificate=file:{revision.secrets}/tls.crt",
                f"{bundle}.keystore.private-key=file:{revision.secrets}/tls.key",
                f"{bundle}.truststore.certificate=file:{revision.secrets}/ca.crt",
                "--hearsay.tls.bundle=pool",
                "--hearsay.tls.peers=member.test",
            ]
        return command

    def toss(self) -> str:
        return self.random.choice(["true", "false"])

    def reap(self, member: Member) -> None:
        code = member.process.wait()
        member.clients.stop()
        self.record_errors(member)
        self.history.record("exit", process=member.id, code=code)

    def record_errors(self, member: Member) -> None:
        """Records the errors in the part of the log that is new."""
        *lines, _ = (self.folder / f"{member.id}.log").read_text(errors="replace").split("\n")
        errors = [line for line in lines[member.log_lines_read :] if LOGGED_ERROR.search(line)]
        member.log_lines_read = len(lines)
        self.history.record("log", process=member.id, errors=errors)

    def await_ready(self, member: Member) -> None:
        wait_until(f"{member.id} is ready", lambda: member.clients.ready.is_set() or member.clients.gone.is_set())
        if member.clients.gone.is_set():
            raise Failure(f"{member.id} has exited with {member.process.returncode}")

    def send(self, member: Member, sign: signal.Signals) -> None:
        self.history.record("signal", process=member.id, signal=sign.name)
        member.process.send_signal(sign)

    def stop(self, members: list[Member], sign: signal.Signals, disturb: Callable[[], None] | None = None) -> None:
        """Most processes are stopped right after a burst. A disturbance begins just before the burst of writes."""
        for member in members:
            if self.setup.stores and not member.application and member.is_serving():
                member.clients.save_services()
        if self.random.random() < 0.7 or disturb:
            for member in members:
                member.clients.publish_burst()
            for member in members:
                member.clients.hurry(3)
            members[0].clients.gone.wait(0.5)
            if disturb:
                disturb()
            for member in members:
                member.clients.write_burst(copied=sign == signal.SIGKILL)
        for member in members:
            self.send(member, sign)
            if member.application and sign == signal.SIGTERM:
                self.workload.leaving = member.name
        wait_until(f"{sign.name} ends {[m.id for m in members]}", lambda: not any(m.reaper.is_alive() for m in members))
        self.workload.leaving = ""

    def measure(self, member: Member) -> None:
        """Records what the process holds. The histogram counts live objects only."""
        pid = member.process.pid
        histogram = run(JDK / "bin/jcmd", "-J-XX:TieredStopAtLevel=1", "-J-XX:-UsePerfData", pid, "GC.class_histogram")
        self.history.record(
            "usage",
            process=member.id,
            heap_kib=int(histogram.split()[-1]) // 1024,
            threads=len(os.listdir(f"/proc/{pid}/task")),
            descriptors=len(os.listdir(f"/proc/{pid}/fd")),
            store_kib=(member.disk / "state").stat().st_size // 1024,
        )

    def close(self) -> None:
        self.history.record("end")
        for member in list(self.members):
            if member.starts:
                member.process.kill()
                member.reaper.join()
            self.remove(member)
