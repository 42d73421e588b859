"""Finds or makes a build of Hearsay, and installs its tarball and the test applications."""

import fcntl
import hashlib
import os
import re
import shutil
import subprocess
import sys
import zipfile
from collections.abc import Sequence
from pathlib import Path

from hosts import Failure, Host, Http, run, wait_until

HERE = Path(__file__).resolve().parent
ROOT = HERE.parent.parent
CACHE = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache", "hearsay-ci")
JDK = Path(os.environ.get("JAVA_HOME") or Path(shutil.which("javac") or "javac").resolve().parent.parent).resolve()
# The optimizing compiler would cost more than it saves in such short lives.
JAVA_ENVIRONMENT = {"JAVA_HOME": str(JDK), "JAVA_TOOL_OPTIONS": "-XX:TieredStopAtLevel=1 -Xms48m -Xmn24m -Xmx512m"}
PACKAGE = [
    "mvn",
    "-B",
    "-q",
    "-Pfull",
    "-DskipTests",
    "-pl",
    "deploy/packaging,examples/spring-orders",
    "-am",
    "package",
]
# This example's jar has the artifacts with their dependencies, as Maven resolves them for a user.
EXAMPLE = "examples/spring-orders/target/orders.jar"
UNUSED_JARS = re.compile(
    r"tomcat|spring-(web|cloud)|^spring-boot-(?!\d|autoconfigure)|micrometer-(core|jakarta)|reactor|bcprov"
)
HELP = """A BUILD is a built checkout, a folder that deploy/release has filled, a commit, or "last" for the commit
in tests/system/last-release. A commit is built once, in the user's cache folder."""


def locate(build: str) -> Path:
    if Path(build).is_dir():
        return Path(build).resolve()
    name = (HERE / "last-release").read_text().strip() if build == "last" else build
    try:
        commit = run("git", "rev-parse", "--verify", "--end-of-options", name + "^{commit}", cwd=ROOT).strip()
    except Failure:
        sys.exit(f"{name} is neither a folder nor a commit. In a shallow clone, run: git fetch --unshallow")
    folder = CACHE / "commits" / commit
    folder.mkdir(parents=True, exist_ok=True)
    with open(folder.with_suffix(".lock"), "w") as lock:
        fcntl.flock(lock, fcntl.LOCK_EX)
        if not (folder / "built").exists():
            print(f"building {name} in {folder}", file=sys.stderr)
            run("sh", "-ec", 'git archive "$0" | tar x -C "$1"', commit, folder, cwd=ROOT)
            run(*PACKAGE, "-Dspotless.check.skip", cwd=folder, timeout=1800)
            (folder / "built").touch()
    return folder


class Build:
    def __init__(self, build: str) -> None:
        self.source = locate(build)
        tarballs = [*self.source.glob("deploy/packaging/target/hearsay-*.tar.gz")]
        self.archives = [self.source / EXAMPLE]
        for artifacts in self.source.glob("hearsay-*-maven.zip"):
            tarballs = [artifacts.with_name(artifacts.name.replace("-maven.zip", ".tar.gz"))]
            self.archives = [ROOT / EXAMPLE, artifacts]
        if not tarballs or not self.archives[0].exists():
            sys.exit(
                f"{self.archives[0] if tarballs else f'The tarball of {self.source}'} is missing. Run: {' '.join(PACKAGE)}"
            )
        self.tarball = max(tarballs, key=os.path.getmtime)
        self.applications = sorted((HERE / "applications").glob("*.java"))
        inputs = [self.tarball, *self.archives, *self.applications, Path(__file__), JDK / "release"]
        digest = hashlib.sha256(b"".join(file.read_bytes() for file in inputs)).hexdigest()
        self.home = ROOT / "target/system-builds" / digest[:12]

    def agent(self, archive_option: str = "SharedArchiveFile") -> list[str]:
        return ["env", f"JDK_JAVA_OPTIONS='-XX:{archive_option}={self.home}/agent.jsa'", f"{self.home}/bin/hearsay"]

    def java(self, archive_option: str = "SharedArchiveFile", libraries: Sequence[Path] = ()) -> list[str]:
        return [
            f"{JDK}/bin/java",
            f"-XX:{archive_option}={self.home}/application.jsa",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "-Dsun.net.httpserver.nodelay=true",
            "-cp",
            ":".join([f"{self.home}/jars/*", *map(str, libraries)]),
        ]

    def plain(self, *properties: str) -> list[str]:
        return [*self.java(), *properties, "system.PlainService"]

    def spring(self, *properties: str, archive_option: str = "SharedArchiveFile") -> list[str]:
        return [
            *self.java(archive_option),
            *properties,
            "system.SpringService",
            "--spring.application.name=application",
            "--spring.main.banner-mode=off",
            "--hearsay.registration.port=7474",
        ]

    def install(self) -> None:
        """Starts programs, so call it in the sandbox."""
        jars, classes = self.home / "jars", self.home / "classes"
        jars.mkdir(parents=True, exist_ok=True)
        with open(self.home / "lock", "w") as lock:
            fcntl.flock(lock, fcntl.LOCK_EX)
            if (self.home / "installed").exists():
                return
            run("tar", "xzf", self.tarball, "--strip-components=1", "--no-same-owner", "-C", self.home)
            (self.home / "lib/archives").touch()  # Keeps the launcher from making archives of its own.
            self.unpack_jars(jars)
            java = ["env", *(f"{name}={value}" for name, value in JAVA_ENVIRONMENT.items())]
            run(*java, JDK / "bin/javac", "-proc:none", "-cp", jars / "*", "-d", classes, *self.applications)
            run(*java, JDK / "bin/jar", "cf", jars / "application.jar", "-C", classes, ".")
            self.archive_classes()
            (self.home / "installed").touch()

    def archive_classes(self) -> None:
        """Runs agent and Spring once. Most of a start's time would otherwise go into loading classes."""
        agent = [*self.agent("ArchiveClassesAtExit"), "agent", "-state-file=state"]
        for command in agent, [*self.spring(archive_option="ArchiveClassesAtExit"), "--hearsay.state.file=state"]:
            variables = {**os.environ, **JAVA_ENVIRONMENT, "PROCESS": "first", "HISTORY": os.devnull}
            host, log = Host(), self.home / "first-start.log"
            with open(log, "w") as out:
                process = subprocess.Popen(host.enter + command, env=variables, cwd=self.home, stdout=out, stderr=out)
            client = Http(host)
            wait_until(f"a first start, see {log}", client.is_ready)
            client.ask("PUT", "/v1/state/maps/map/key", {"value": "value"})
            client.ask("POST", "/v1/agent/services", {"name": "web", "port": 80})
            client.get("/v1/members")
            client.close()
            process.terminate()
            process.wait()
            host.remove()

    def unpack_jars(self, folder: Path) -> None:
        """The first archive says which jars are needed. A release's artifacts then replace those of their names."""
        for file in self.archives:
            with zipfile.ZipFile(file) as archive:
                for entry in archive.namelist():
                    jar = re.search(r"([^/]+?)-\d[^/]*(?<!-sources)(?<!-javadoc)(?<!-tests)\.jar$", entry)
                    if jar and not UNUSED_JARS.search(jar[0]):
                        target = folder / f"{jar[1]}.jar"
                        if file == self.archives[0] or target.exists():
                            target.write_bytes(archive.read(entry))


if __name__ == "__main__":
    print(locate(sys.argv[1]))
