"""The ways to start a member, for the script "doors". Each turns settings, under the agent's keys, into a command."""

import json
import re
import shlex
import shutil
import tarfile
from collections.abc import Callable, Mapping
from dataclasses import dataclass, replace
from functools import cache
from pathlib import Path

from builds import JAVA_ENVIRONMENT, ROOT, Build
from hosts import GATEWAY, Failure, run

Settings = Mapping[str, str]
RESOLV_CONF = f"nameserver {GATEWAY}\n"
NOBODY = ["setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"]
FLAGS = {"node_name": "node", "encrypt_key": "encrypt", "snapshot_path": "snapshot", "interface": "iface"}
LISTS = "retry_join", "tls_peers"
PROPERTIES = {
    "node_name": "hearsay.name",
    "bind": "hearsay.bind",
    "advertise": "hearsay.advertise",
    "retry_join": "hearsay.seeds",
    "encrypt_key": "hearsay.encrypt",
    "datacenter": "hearsay.datacenter",
    "role": "hearsay.tags.role",
    "tls_cert": "spring.ssl.bundle.pem.pool.keystore.certificate",
    "tls_key": "spring.ssl.bundle.pem.pool.keystore.private-key",
    "tls_ca": "spring.ssl.bundle.pem.pool.truststore.certificate",
    "tls_peers": "hearsay.tls.peers",
    "tls_deny_file": "hearsay.tls.deny-file",
}


@dataclass(frozen=True)
class Launch:
    """What a door needs to start one member."""

    build: Build
    unpacked: Path  # Keeps packages that were unpacked for earlier members.
    folder: Path  # The member's working directory.
    settings: Settings
    variables: Settings
    etc: Settings  # More files in /etc/hearsay. Only the units have that folder.

    def environment(self) -> list[str]:
        return ["env", *(f"{name}={value}" for name, value in {**JAVA_ENVIRONMENT, **self.variables}.items())]

    def flags(self) -> list[str]:
        return [f"-{FLAGS.get(key, key.replace('_', '-'))}={value}" for key, value in self.settings.items()]

    def package(self, pattern: str) -> Path:
        for file in self.build.tarball.parent.glob(pattern):
            return file
        raise Failure(f"there is no {pattern} beside {self.build.tarball}. deploy/image/build makes the image")


def builder(launch: Launch) -> list[str]:
    properties = [f"-D{key}={value}" for key, value in launch.settings.items()]
    return [*launch.environment(), *launch.build.java(), *properties, "system.Door"]


def starter(launch: Launch) -> list[str]:
    settings = launch.settings.items()
    customized = [f"-D{key}={value}" for key, value in settings if key not in PROPERTIES]
    properties = [f"--{PROPERTIES[key]}={value}" for key, value in settings if key in PROPERTIES]
    properties += ["--hearsay.tls.bundle=pool"] if "tls_cert" in launch.settings else []
    return [*launch.environment(), *launch.build.java(), *customized, "system.Door$Starter", *properties]


def agent(launch: Launch) -> list[str]:
    return [*launch.environment(), *launch.build.agent(), "agent", *launch.flags()]


def chart(launch: Launch) -> list[str]:
    """Does the kubelet's part for the chart's variables about encryption. The key is the entry of its Secret."""
    manifest = run("helm", "template", ROOT / "deploy/helm/hearsay", "--set=persistence.enabled=false")
    settings = dict(launch.settings)
    secret = settings.pop("encrypt_key")
    found = re.findall(r"name: (HEARSAY_\w*ENCRYPT\w*)\n +value(From)?: (.*)", manifest)
    variables = {name: secret if from_secret else json.loads(value) for name, from_secret, value in found}
    return agent(replace(launch, settings=settings, variables=variables))


@cache
def unpack_image(archive: Path, root: Path) -> dict[str, list[str]]:
    """Returns the image's configuration."""
    (layout := root.with_suffix(".oci")).mkdir()
    root.mkdir()
    with tarfile.open(archive) as content:
        content.extractall(layout)

    def blob(reference: dict[str, str]) -> Path:
        return layout / "blobs" / reference["digest"].replace(":", "/")

    manifest = json.loads(blob(json.loads((layout / "index.json").read_text())["manifests"][0]).read_text())
    for layer in manifest["layers"]:
        run("tar", "xf", blob(layer), "-C", root)
    (root / "etc/resolv.conf").write_text(RESOLV_CONF)
    return dict(json.loads(blob(manifest["config"]).read_text())["config"])


def image(launch: Launch) -> list[str]:
    """Does a container engine's part."""
    config = unpack_image(launch.package("hearsay-image.tar"), root := launch.unpacked / "image")
    user, group = str(config["User"]).split(":")
    run("chown", "-R", f"{user}:{group}", launch.folder)
    return in_own_mounts(
        f"mount --bind {quote(launch.folder)} {quote(root)}{config['WorkingDir']}",
        *["unshare", "--pid", "--kill-child", "--mount-proc", f"--root={root}", f"--wd={config['WorkingDir']}"],
        *["env", "-i", *config["Env"], *(f"{name}={value}" for name, value in launch.variables.items())],
        *["setpriv", f"--reuid={user}", f"--regid={group}", "--clear-groups", *config["Entrypoint"]],
        *["agent", *launch.flags()],
    )


def debian(launch: Launch) -> list[str]:
    if not (root := launch.unpacked / "debian").exists():
        run("dpkg-deb", "-x", launch.package("hearsay_*.deb"), root)
    return service(launch, root, root / "usr/lib/systemd/system/hearsay.service", root / "etc/hearsay/agent.yaml")


def tarball(launch: Launch) -> list[str]:
    """Installs the tarball's unit as the manual says."""
    home = (root := launch.unpacked / "tarball") / "usr/lib/hearsay"
    if not root.exists():
        home.mkdir(parents=True)
        run("tar", "xzf", launch.build.tarball, "--strip-components=1", "--no-same-owner", "-C", home)
        (root / "usr/bin").mkdir()
        (root / "usr/bin/hearsay").symlink_to("/usr/lib/hearsay/bin/hearsay")
    return service(launch, root, home / "share/systemd/hearsay.service", home / "share/systemd/agent.yaml")


def service(launch: Launch, root: Path, unit_file: Path, shipped: Path) -> list[str]:
    """Does systemd's part: runs the unit's command with its files and variables. deploy/packaging/check has the real one."""
    unit = dict(re.findall(r"^(\w+)=(.*)", unit_file.read_text(), re.MULTILINE))
    etc = launch.folder.with_suffix(".etc")
    (etc / "hearsay").mkdir(parents=True)
    (etc / "default").mkdir()
    (etc / "resolv.conf").write_text(RESOLV_CONF)
    shutil.copy(shipped, etc / "hearsay")
    for name, content in launch.etc.items():
        (etc / "hearsay" / name).write_text(content)
    values = {key: [value] if key in LISTS else value for key, value in launch.settings.items()}
    (etc / "hearsay/case.json").write_text(json.dumps(values).replace('"false"', "false"))
    (etc / "default/hearsay").write_text("".join(f"{name}={value}\n" for name, value in launch.variables.items()))
    run("chown", "-R", "65534:65534", launch.folder)
    return in_own_mounts(
        f"""mount -t overlay -o lowerdir={quote(root)}/usr:/usr overlay /usr
        mount -t overlay -o lowerdir={quote(etc)}:/etc overlay /etc
        mount -t tmpfs tmpfs /var/lib
        mount --bind -o X-mount.mkdir {quote(launch.folder)} /var/lib/{unit["StateDirectory"]}
        cd {unit["WorkingDirectory"]}
        set -a; . {unit["EnvironmentFile"].lstrip("-")}""",
        *["env", *(f"{name}={value}" for name, value in JAVA_ENVIRONMENT.items())],
        *NOBODY,
        *unit["ExecStart"].split(),
    )


def in_own_mounts(script: str, *command: str) -> list[str]:
    return ["unshare", "--mount", "sh", "-ec", f'{script}\nexec "$@"', "sh", *command]


def quote(path: Path) -> str:
    return shlex.quote(str(path))


DOORS: dict[str, Callable[[Launch], list[str]]] = {
    door.__name__: door for door in (builder, starter, agent, image, debian, tarball, chart)
}
