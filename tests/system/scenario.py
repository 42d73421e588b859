"""What the tests with one fixed scenario share: the command line, the sandbox, and servers that can be restarted."""

import argparse
import os
import shutil
import signal
import subprocess
import sys
import tempfile
from collections.abc import Callable
from contextlib import closing
from pathlib import Path

import builds
from hosts import PATIENCE, Failure, Host, Http, enter_sandbox, wait_until

# The gossip key of the scenarios. It is public, and applications/Routes.java has it too.
KEY = "AAECAwQFBgcICQoLDA0ODw=="

# Takes the build, a folder for logs and the number of repetitions. Returns a summary, or raises Failure.
Scenario = Callable[[builds.Build, Path, int], str]


class Server:
    """A program with an HTTP port. All of its processes write to one log."""

    process: subprocess.Popen[bytes]

    def __init__(self, host: Host, command: list[str], log: Path, port: int = 7474) -> None:
        self.host, self.command, self.log, self.port = host, command, log, port

    def connect(self) -> "closing[Http]":
        return closing(Http(self.host, self.port))

    def start(self) -> None:
        """Returns when the process is ready."""
        self.launch()
        self.await_ready()

    def launch(self) -> None:
        with open(self.log, "a") as log:
            self.process = subprocess.Popen(
                self.host.enter + self.command,
                env={**os.environ, **builds.JAVA_ENVIRONMENT},
                stdin=subprocess.DEVNULL,
                stdout=log,
                stderr=log,
                start_new_session=True,
            )

    def await_ready(self) -> None:
        with self.connect() as probe:
            wait_until(f"{self.log.stem} is ready", lambda: self.process.poll() is not None or probe.is_ready())
        require(self.process.returncode is None, f"{self.log.stem} has exited with {self.process.returncode}")

    def stop(self, sign: signal.Signals, seconds: float = PATIENCE) -> int:
        self.process.send_signal(sign)
        wait_until(f"{sign.name} ends {self.log.stem}", lambda: self.process.poll() is not None, 0.05, seconds)
        return self.process.returncode


def require(holds: object, otherwise: str) -> None:
    if not holds:
        raise Failure(otherwise)


def main(scenario: Scenario, description: str, flag: str, default: int) -> None:
    """Runs the scenario in a sandbox. The flag sets the number of repetitions."""
    parser = argparse.ArgumentParser(
        description=description, epilog=builds.HELP, formatter_class=argparse.RawTextHelpFormatter
    )
    parser.add_argument("--build", default=str(builds.ROOT), help="what to test; default: this checkout")
    parser.add_argument(flag, dest="count", type=int, default=default, help=f"default: {default}")
    options = parser.parse_args()
    if not 0 < options.count <= 1000:
        parser.error(f"{flag} must be from 1 to 1000")
    build = builds.Build(options.build)
    enter_sandbox(3 * PATIENCE + 60 * options.count)
    (out := builds.ROOT / "target/system").mkdir(parents=True, exist_ok=True)
    folder = Path(tempfile.mkdtemp(prefix=f"{parser.prog}-", dir=out))
    try:
        build.install()
        print("passed:", scenario(build, folder, options.count))
    except Failure as problem:
        sys.exit(f"FAILED: {problem}\nlogs: {folder}")
    shutil.rmtree(folder)
