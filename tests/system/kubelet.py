"""Plays scheduler, kubelet and DNS for three nodes of a real control plane.

A pod is a process on a host of its own, with the pod's variables, volumes, user and probes. Its root is read-only, and
consists of the machine's /usr and the build that the image's tag names. Services' addresses, network policies and
resource limits have no effect.
"""

import base64
import contextlib
import itertools
import json
import os
import random
import re
import secrets
import socket
import ssl
import struct
import subprocess
import threading
import time
import urllib.error
import urllib.request
from pathlib import Path
from typing import Any

from builds import JAVA_ENVIRONMENT, JDK, Build
from hosts import GATEWAY, PATIENCE, Host, make_certificate, wait_until

NODES = ["node-a", "node-b", "node-c"]
MISSING_IMAGE = "missing"  # The tag of an image that cannot be pulled.
SERVER = "https://127.0.0.1:6443"
PROBE_SECONDS = 10  # Replaces timeoutSeconds, because test machines are busy.
DNS_CACHE_SECONDS = 30  # As in kubeadm's CoreDNS.


class ControlPlane:
    """etcd, the API server and the controllers. They end with the sandbox."""

    def __init__(self, folder: Path) -> None:
        self.folder, self.token = folder, secrets.token_hex(16)
        make_certificate(folder / "api", "IP:127.0.0.1")
        self.tls = ssl.create_default_context(cafile=folder / "api/ca.crt")
        self.tls.verify_flags &= ~ssl.VERIFY_X509_STRICT

    def start(self) -> None:
        (self.folder / "api/tokens").write_text(f"{self.token},admin,admin,system:masters\n")
        (self.folder / "kubeconfig").write_text(
            json.dumps(
                {
                    "apiVersion": "v1",
                    "kind": "Config",
                    "current-context": "test",
                    "contexts": [{"name": "test", "context": {"cluster": "test", "user": "test"}}],
                    "clusters": [
                        {"name": "test", "cluster": {"server": SERVER, "certificate-authority": "api/ca.crt"}}
                    ],
                    "users": [{"name": "test", "user": {"token": self.token}}],
                }
            )
        )
        os.environ.update(KUBECONFIG=str(self.folder / "kubeconfig"), HOME="/run/home")
        self.spawn("etcd --data-dir=/run/etcd")
        self.spawn(f"""kube-apiserver --etcd-servers=http://127.0.0.1:2379 --advertise-address={GATEWAY}
            --service-cluster-ip-range=10.96.0.0/16 --tls-cert-file=api/tls.crt --tls-private-key-file=api/tls.key
            --token-auth-file=api/tokens --service-account-issuer=test --service-account-key-file=api/tls.crt
            --service-account-signing-key-file=api/tls.key --feature-gates=PodTopologyLabelsAdmission=true
            --disable-admission-plugins=TaintNodesByCondition,ServiceAccount,StorageObjectInUseProtection""")
        wait_until("the API server is ready", self.is_ready, 1)
        self.spawn("""kube-controller-manager --kubeconfig=kubeconfig --leader-elect=false --secure-port=0
            --controllers=deployment,replicaset,statefulset,daemonset,endpointslice,disruption,garbagecollector""")

    def spawn(self, command: str) -> None:
        with open(self.folder / f"{command.split()[0]}.log", "w") as log:
            subprocess.Popen(command.split(), cwd=self.folder, stdin=subprocess.DEVNULL, stdout=log, stderr=log)

    def is_ready(self) -> bool:
        with contextlib.suppress(OSError), self.open("/readyz"):
            return True
        return False

    def open(self, path: str, body: object = None, method: str | None = None, timeout: float | None = PATIENCE) -> Any:
        kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
        request = urllib.request.Request(
            SERVER + path,
            json.dumps(body).encode() if body else None,
            {"Authorization": "Bearer " + self.token, "Content-Type": kind},
            method=method,
        )
        return urllib.request.urlopen(request, context=self.tls, timeout=timeout)

    def ask(self, path: str, body: object = None, method: str | None = None) -> Any:
        """Returns None if the object is gone, or has been replaced by one with another UID."""
        try:
            with self.open(path, body, method) as response:
                return json.load(response)
        except urllib.error.HTTPError as error:
            if error.code not in (404, 409) and b"metadata.uid" not in error.read():
                raise
            return None


class Pod(threading.Thread):
    def __init__(self, api: ControlPlane, pod: Any, images: dict[str, Build], host: Host) -> None:
        self.api, self.meta, self.spec, self.host = api, pod["metadata"], pod["spec"], host
        super().__init__(name=self.meta["name"], daemon=True)
        self.container = self.spec["containers"][0]
        tag = self.container["image"].rpartition(":")[2]
        self.has_image = tag != MISSING_IMAGE
        self.build = images[tag if self.has_image else "this"]
        self.space = "/api/v1/namespaces/" + self.meta["namespace"]
        self.folder = api.folder / self.meta["namespace"] / f"{self.name}.{host.name}"
        self.deleted = threading.Event()
        self.grace = self.spec["terminationGracePeriodSeconds"]
        self.ready = False
        self.unready_answers = 0
        self.mishaps: list[str] = []

    def secret(self, name: str) -> dict[str, str]:
        data = self.api.ask(f"{self.space}/secrets/{name}")["data"]
        return {key: base64.b64decode(value).decode() for key, value in data.items()}

    def environment(self) -> dict[str, str]:
        fields = {
            "metadata.name": self.name,
            "metadata.namespace": self.meta["namespace"],
            "spec.nodeName": self.spec["nodeName"],
            "status.podIP": self.host.address,
        }
        fields |= {f"metadata.labels['{key}']": value for key, value in self.meta["labels"].items()}
        variables = {"PATH": "/usr/bin:/usr/sbin", "HOSTNAME": self.name, **JAVA_ENVIRONMENT}
        for each in self.container.get("env", []):
            match each.get("valueFrom"):
                case {"fieldRef": {"fieldPath": path}}:
                    variables[each["name"]] = fields.get(path, "")
                case {"secretKeyRef": {"name": name, "key": key}}:
                    variables[each["name"]] = self.secret(name)[key]
                case _:
                    variables[each["name"]] = re.sub(
                        r"\$\((\w+)\)", lambda m: variables.get(m[1], m[0]), each.get("value", "")
                    )
        return variables

    def volume(self, name: str) -> Path:
        folder: Path = self.folder / name
        files, mode = {}, 0o2775
        match next(volume for volume in self.spec["volumes"] if volume["name"] == name):
            case {"persistentVolumeClaim": {"claimName": claim}}:
                folder = self.folder.with_name(
                    self.api.ask(f"{self.space}/persistentvolumeclaims/{claim}")["metadata"]["uid"]
                )
            case {"secret": {"secretName": secret}}:
                files = self.secret(secret)
            case {"configMap": {"name": config}}:
                files = self.api.ask(f"{self.space}/configmaps/{config}")["data"]
            case {"emptyDir": _}:
                mode = 0o2777
        folder.mkdir(parents=True, exist_ok=True)
        for file, text in files.items():
            (folder / "..data").mkdir(exist_ok=True)
            (folder / "..data" / file).write_text(text)
            (folder / file).symlink_to("..data/" + file)
        os.chown(folder, 0, self.spec["securityContext"].get("fsGroup", 0))
        folder.chmod(mode)
        return folder

    def command(self) -> list[str]:
        root, user = Path("/run", self.host.name), self.spec["securityContext"]["runAsUser"]
        mounts = [
            (self.volume(mount["name"]), mount["mountPath"], "ro" if mount.get("readOnly") else "rw")
            for mount in self.container.get("volumeMounts", [])
        ]
        mounts += [(path, path, "ro") for path in [Path("/usr"), JDK, self.build.home, *Path("/etc").glob("java*")]]
        for folder in "etc", "dev", "proc":
            (root / folder).mkdir(parents=True)
        for link in "bin", "lib", "lib64":
            (root / link).symlink_to("usr/" + link)
        for device in "null", "random", "urandom":
            (root / "dev" / device).touch()
            mounts.append((Path("/dev", device), f"/dev/{device}", "rw"))
        (root / "etc/hosts").write_text(f"127.0.0.1 localhost\n{self.host.address} {self.name}\n")
        search = f"{self.meta['namespace']}.svc.cluster.local svc.cluster.local cluster.local"
        (root / "etc/resolv.conf").write_text(f"nameserver {GATEWAY}\nsearch {search}\noptions ndots:5\n")
        script = [
            f"hostname {self.name}",
            f"mount --bind {root} {root}",
            f"mount -t proc proc {root}/proc",
            *(f"mount --bind -o X-mount.mkdir,{mode} '{source}' '{root}{target}'" for source, target, mode in mounts),
            f"mount -o remount,bind,ro {root}",
            f'exec chroot {root} setpriv --reuid={user} --regid={user} --clear-groups --no-new-privs --bounding-set=-all "$@"',
        ]
        return [
            *self.host.enter,
            "unshare",
            "--mount",
            "--uts",
            "sh",
            "-ec",
            "\n".join(script),
            "-",
            *self.container.get("command", self.build.agent()),
            *self.container.get("args", []),
        ]

    def report(self, ready: bool) -> None:
        self.ready = ready
        condition = {
            "type": "Ready",
            "status": str(ready),
            "lastTransitionTime": time.strftime("%FT%TZ", time.gmtime()),
        }
        phase = "Running" if self.has_image else "Pending"
        status = {"phase": phase, "podIP": self.host.address, "conditions": [condition]}
        self.api.ask(
            f"{self.space}/pods/{self.name}/status", {"metadata": {"uid": self.meta["uid"]}, "status": status}, "PATCH"
        )

    def passes(self, get: Any) -> bool:
        port = {port["name"]: port["containerPort"] for port in self.container.get("ports", [])}.get(
            get["port"], get["port"]
        )
        try:
            with urllib.request.urlopen(f"http://{self.host.address}:{port}{get['path']}", timeout=PROBE_SECONDS):
                return True
        except OSError as error:
            self.unready_answers += isinstance(error, urllib.error.HTTPError)
            return False

    def probe(self, process: subprocess.Popen[bytes]) -> None:
        """Returns when the container has ended, or should end."""
        probes = {name: probe for name, probe in self.container.items() if name.endswith("Probe")}
        due, failures = dict.fromkeys(probes, 0.0), dict.fromkeys(probes, 0)
        while process.poll() is None and not self.deleted.wait(0.3):
            for kind in ["startupProbe"] if "startupProbe" in probes else probes:
                if time.monotonic() < due[kind]:
                    continue
                due[kind] = time.monotonic() + probes[kind]["periodSeconds"]
                passed = self.passes(probes[kind]["httpGet"])
                failures[kind] = 0 if passed else failures[kind] + 1
                failed = failures[kind] >= probes[kind]["failureThreshold"]
                if kind == "readinessProbe":
                    if failed if self.ready else passed:
                        self.report(passed)
                elif failed:
                    return
                elif kind == "startupProbe" and passed:
                    del probes[kind]

    def run_container(self) -> None:
        """Runs the container once. No scenario needs a restart, so the need for one is a mishap."""
        command = self.command()
        with open(self.folder / "container.log", "w") as log:
            process = subprocess.Popen(
                command, env=self.environment(), stdin=subprocess.DEVNULL, stdout=log, stderr=log
            )
        self.report(False)
        self.probe(process)
        if not self.deleted.is_set():
            self.mishaps.append(f"{self.folder.name} has exited, or failed a probe")
        if self.grace:
            process.terminate()
            try:
                process.wait(self.grace)
            except subprocess.TimeoutExpired:
                self.mishaps.append(f"{self.folder.name} has outlasted its grace period")
        process.kill()
        process.wait()

    def run(self) -> None:
        """A pod without its image has an address, at which nothing listens."""
        if self.has_image:
            self.run_container()
        else:
            self.report(False)
        self.deleted.wait()
        self.host.remove()
        self.api.ask(
            f"{self.space}/pods/{self.name}",
            {"gracePeriodSeconds": 0, "preconditions": {"uid": self.meta["uid"]}},
            "DELETE",
        )


class Scheduler:
    """Follows a DaemonSet's affinity and a pod's spread constraints. Other pods go to the nodes in turn."""

    def __init__(self) -> None:
        self.turns = itertools.cycle(NODES)
        self.placed: dict[str, tuple[str, dict[str, Any]]] = {}  # Node and metadata, by UID.

    def place(self, meta: dict[str, Any], spec: dict[str, Any]) -> str:
        def matching_pods(node: str) -> int:
            """Each node is a zone, so the constraint's topology key does not matter."""
            return sum(
                constraint["labelSelector"]["matchLabels"].items() <= other.get("labels", {}).items()
                for constraint in spec.get("topologySpreadConstraints", [])
                for its_node, other in self.placed.values()
                if its_node == node and other["namespace"] == meta["namespace"]
            )

        required = [node for node in NODES if node in json.dumps(spec.get("affinity"))]
        node = min(required or [next(self.turns), *NODES], key=matching_pods)
        return self.placed.setdefault(meta["uid"], (node, meta))[0]

    def forget(self, uid: str) -> None:
        self.placed.pop(uid, None)


class Kubelet:
    def __init__(self, api: ControlPlane, images: dict[str, Build]) -> None:
        self.api, self.images = api, images
        self.pods: dict[str, Pod] = {}  # By UID, deleted ones included.
        self.next_addresses: dict[tuple[str, str], str] = {}  # By namespace and name of a pod.

    def start(self) -> None:
        for node in NODES:
            self.api.ask(
                "/api/v1/nodes", {"metadata": {"name": node, "labels": {"topology.kubernetes.io/zone": node[-1]}}}
            )
        for task in self.watch_pods, self.serve_dns:
            threading.Thread(target=task, daemon=True).start()

    def watch_pods(self) -> None:
        scheduler = Scheduler()
        for line in self.api.open("/api/v1/pods?watch=1&resourceVersion=0&timeoutSeconds=86400", timeout=None):
            event = json.loads(line)
            meta, spec = event["object"]["metadata"], event["object"]["spec"]
            if "nodeName" not in spec:
                node = scheduler.place(meta, spec)
                self.api.ask(
                    f"/api/v1/namespaces/{meta['namespace']}/pods/{meta['name']}/binding",
                    {"metadata": {"name": meta["name"]}, "target": {"kind": "Node", "name": node}},
                )
            elif meta["uid"] not in self.pods:
                host = Host(self.next_addresses.pop((meta["namespace"], meta["name"]), ""))
                self.pods[meta["uid"]] = Pod(self.api, event["object"], self.images, host)
                self.pods[meta["uid"]].start()
            elif event["type"] == "DELETED" or "deletionTimestamp" in meta:
                scheduler.forget(meta["uid"])
                self.pods[meta["uid"]].grace = meta.get("deletionGracePeriodSeconds", 0)
                self.pods[meta["uid"]].deleted.set()

    def resolve(self, service: str, namespace: str) -> list[str]:
        selector = f"labelSelector=kubernetes.io/service-name={service}"
        slices = self.api.ask(f"/apis/discovery.k8s.io/v1/namespaces/{namespace}/endpointslices?{selector}")["items"]
        return [
            each["addresses"][0] for part in slices for each in part["endpoints"] or [] if each["conditions"]["ready"]
        ]

    def serve_dns(self) -> None:
        """Answers for headless services (RFC 1035, section 4.1)."""
        server = socket.socket(type=socket.SOCK_DGRAM)
        server.bind((GATEWAY, 53))
        cache: dict[bytes, tuple[float, list[str]]] = {}
        while True:
            query, client = server.recvfrom(512)
            labels, end = [], 12
            while length := query[end]:
                labels.append(query[end + 1 : end + 1 + length].decode())
                end += length + 1
            expiry, known = cache.get(query[12:end], (0, []))
            if labels[2:] == ["svc", "cluster", "local"] and expiry < time.monotonic():
                known = self.resolve(*labels[:2])
                cache[query[12:end]] = time.monotonic() + DNS_CACHE_SECONDS, known
            found = random.sample(known, len(known)) if query[end + 2] == 1 else []
            head = query[:2] + struct.pack(">5H", 0x8580 if known else 0x8583, 1, len(found), 0, 0)
            records = (struct.pack(">3HIH", 0xC00C, 1, 1, DNS_CACHE_SECONDS, 4) + socket.inet_aton(ip) for ip in found)
            server.sendto(head + query[12 : end + 5] + b"".join(records), client)
