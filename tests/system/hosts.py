"""A sandbox without a route out, and hosts in it: network namespaces on one bridge."""

import ctypes
import http.client
import itertools
import json
import os
import signal
import socket
import subprocess
import sys
import time
from collections.abc import Callable
from pathlib import Path
from typing import Any

GATEWAY = "10.244.0.1"
PATIENCE = 240  # Seconds for anything that must happen eventually. Only a failing run waits that long.
KEEP_ALIVE = 5  # Seconds for which a client reuses a connection. Servers close an idle one after 30.
LIBC = ctypes.CDLL(None, use_errno=True)
NEW_MOUNTS, NEW_USERS, NEW_PIDS, NEW_NETWORK = 0x20000, 0x10000000, 0x20000000, 0x40000000
SET_PARENT_DEATH_SIGNAL = 1


class Failure(Exception):
    """A step of a test did not succeed."""


def run(*command: object, stdin: str = "", cwd: Path | None = None, timeout: float = PATIENCE) -> str:
    words = [str(word) for word in command]
    done = subprocess.run(words, input=stdin, cwd=cwd, text=True, capture_output=True, timeout=timeout, check=False)
    if done.returncode:
        raise Failure(f"{' '.join(words)} exited with {done.returncode}:\n{done.stdout[-4000:]}{done.stderr[-4000:]}")
    return done.stdout


def within(seconds: float, condition: Callable[[], object], interval: float = 0.2) -> bool:
    deadline = time.monotonic() + seconds
    while not condition():
        if time.monotonic() > deadline:
            return False
        time.sleep(interval)
    return True


def wait_until(what: str, condition: Callable[[], object], interval: float = 0.2, seconds: float = PATIENCE) -> None:
    if not within(seconds, condition, interval):
        raise Failure(f"not within {seconds} s: {what}")


def enter_sandbox(seconds: float) -> None:
    """Continues as process 1 of new namespaces. The kernel removes all that is in them, however the run ends."""
    user, group = os.getuid(), os.getgid()
    if LIBC.unshare(NEW_MOUNTS | NEW_PIDS | NEW_NETWORK | (NEW_USERS if user else 0)):
        sys.exit(f"cannot make namespaces ({os.strerror(ctypes.get_errno())}): run this as root")
    if user:
        for file, text in ("setgroups", "deny"), ("uid_map", f"0 {user} 1"), ("gid_map", f"0 {group} 1"):
            Path("/proc/self", file).write_text(text)
    sys.stdout.flush()
    if child := os.fork():
        signal.signal(signal.SIGINT, signal.SIG_DFL)
        signal.signal(signal.SIGALRM, lambda *_: sys.exit(f"FAILED: the run has not ended within {seconds:.0f} s"))
        signal.alarm(int(seconds))
        sys.exit(os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]))
    LIBC.prctl(SET_PARENT_DEATH_SIGNAL, signal.SIGKILL)
    path = os.environ["PATH"]
    os.environ.clear()
    os.environ["PATH"] = path + ":/usr/sbin"
    run("sh", "-ec", "mount --make-rprivate /; mount -t proc proc /proc; mount -t tmpfs tmpfs /run")
    run(
        "ip",
        "-batch",
        "-",
        stdin=f"""link set lo up
        link add lan up address 02:00:00:00:00:01 type bridge
        address add {GATEWAY}/16 dev lan""",
    )


def make_tmp_private(*needed: Path) -> None:
    """Gives the sandbox its own /tmp, in which only the needed folders remain.

    A JVM names its socket for jcmd after its process id, which a process outside the sandbox may have too.
    """
    Path("/run/tmp").mkdir()
    for folder in needed:
        if folder.is_relative_to("/tmp"):
            run("mount", "--rbind", "-o", "X-mount.mkdir", folder, f"/run{folder}")
    run("mount", "--rbind", "/run/tmp", "/tmp")


def make_certificate(folder: Path, name: str = "DNS:member.test") -> None:
    """Writes ca.crt of a new CA, and tls.crt and tls.key for that name."""
    folder.mkdir()
    new = ["openssl", "req", "-x509", "-nodes", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-days", "90"]
    run(*new, "-keyout", "ca.key", "-out", "ca.crt", "-subj", f"/CN={folder.name}", cwd=folder)
    run(
        *new,
        "-keyout",
        "tls.key",
        "-out",
        "tls.crt",
        "-subj",
        "/CN=member",
        "-CA",
        "ca.crt",
        "-CAkey",
        "ca.key",
        "-addext",
        "basicConstraints=CA:FALSE",
        "-addext",
        f"subjectAltName={name}",
        cwd=folder,
    )


class Host:
    numbers = itertools.count(1)

    def __init__(self, address: str = "") -> None:
        number = next(self.numbers)
        self.name = f"host{number}"
        self.address = address or f"10.244.{number // 250}.{number % 250 + 2}"
        self.enter = ["nsenter", f"--net=/run/netns/{self.name}"]
        self.firewall_epoch = 0
        mac = "02:00:" + socket.inet_aton(self.address).hex(":")
        run(
            "ip",
            "-batch",
            "-",
            stdin=f"""netns add {self.name}
            link add {self.name} up master lan type veth peer name eth0 address {mac} netns {self.name}""",
        )
        run(
            *self.enter,
            "ip",
            "-batch",
            "-",
            stdin=f"link set lo up\nlink set eth0 up\naddress add {self.address}/16 dev eth0",
        )

    def remove(self) -> None:
        run("ip", "-batch", "-", stdin=f"link del {self.name}\nnetns del {self.name}")

    def cut_off(self, others: list["Host"]) -> None:
        """Drops the packets of exactly these hosts."""
        self.set_rules("split", "".join(f"ip saddr {other.address} drop;" for other in others))

    def forget_connections(self) -> None:
        """Drops the packets of all open connections to other hosts for good, and admits new connections."""
        self.firewall_epoch += 1
        self.set_rules(
            "firewall",
            f"""ip daddr 127.0.0.1 accept
            tcp flags & (syn | ack) == syn ct mark set {self.firewall_epoch}
            ct mark {self.firewall_epoch} accept; ip protocol tcp drop;""",
        )

    def set_rules(self, table: str, rules: str) -> None:
        chains = "".join(f"chain {h} {{ type filter hook {h} priority 0; {rules} }}\n" for h in ("input", "output"))
        run(
            *self.enter,
            "nft",
            "-f",
            "-",
            stdin=f"add table {table}\ndelete table {table}\ntable {table} {{\n{chains}}}\n",
        )

    def new_socket(self) -> socket.socket:
        with open(f"/run/netns/{self.name}") as there, open("/proc/thread-self/ns/net") as here:
            if LIBC.setns(there.fileno(), NEW_NETWORK):
                raise OSError(ctypes.get_errno(), f"cannot enter {self.name}")
            try:
                return socket.socket()
            finally:
                LIBC.setns(here.fileno(), NEW_NETWORK)


class Http(http.client.HTTPConnection):
    """A client on a host's loopback interface, where no network fault reaches it. For one thread."""

    def __init__(self, host: Host, port: int = 7474, timeout: float | None = PATIENCE) -> None:
        super().__init__("127.0.0.1", port, timeout)
        self.machine = host
        self.last_used = 0.0

    def connect(self) -> None:
        self.sock = self.machine.new_socket()
        self.sock.settimeout(self.timeout)
        self.sock.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, 1)
        self.sock.connect((self.host, self.port))

    def ask(self, method: str, path: str, body: object = None) -> tuple[int | None, Any]:
        """Returns status and body. The status is 0 if nothing was sent, and None if no answer came."""
        if time.monotonic() > self.last_used + KEEP_ALIVE:
            self.close()
        self.last_used = time.monotonic()
        try:
            content = None if body is None else json.dumps(body).encode()
            self.request(method, path, content, {"Content-Type": "application/json"})
            response = self.getresponse()
            text = response.read().decode()
            return response.status, json.loads(text) if "json" in response.getheader("Content-Type", "") else text
        except (OSError, ValueError, http.client.HTTPException) as error:
            self.close()
            return 0 if isinstance(error, ConnectionRefusedError) else None, repr(error)

    def is_ready(self) -> bool:
        return self.ask("GET", "/readyz")[0] == 200

    def get(self, path: str) -> Any:
        status, body = self.ask("GET", path)
        if status != 200:
            raise Failure(f"GET {path} at {self.machine.address}: {status} {body}")
        return body
