"""Reads from strace's output whether writes were on disk when they were acknowledged. Only the order of lines counts."""

import re
from collections.abc import Iterator
from dataclasses import dataclass

STRACE = [
    "strace",
    "--daemonize",  # The program stays the caller's child, and strace ends with it.
    "--follow-forks",
    "--seccomp-bpf",
    "--decode-fds=path",
    "--string-limit=262144",  # More than the store writes in one call.
    "--trace=read,recvfrom,write,writev,sendto,sendmsg,pwrite64,fsync,fdatasync",
    "--inject=fsync,fdatasync:delay_enter=50ms",  # An answer that does not wait for fsync then overtakes it.
]
REQUEST = re.compile(r'"(?:PUT|POST|DELETE) \S*marker-(\w+)')
STORE = re.compile(r"[/.]state$")


@dataclass(frozen=True)
class Call:
    name: str
    file: str
    text: str
    began: int  # Line numbers.
    ended: int


def calls(trace: str) -> Iterator[Call]:
    """The successful calls on files, in the order of their ends. A call that another thread interrupts has two lines."""
    unfinished: dict[str, tuple[int, str]] = {}
    for number, line in enumerate(trace.splitlines()):
        thread, _, text = line.partition(" ")
        if text.endswith("<unfinished ...>"):
            unfinished[thread] = number, text
            continue
        began, head = unfinished.pop(thread, (number, ""))
        call = re.match(r" *(\w+)\(\d+<(.*?)>", head + text)
        if call and not text.rpartition(" = ")[2].startswith("-1"):
            yield Call(call[1], call[2], head + text, began, number)


def acknowledgements(trace: str) -> list[bool]:
    """For each answer to a write: whether the store got its key after the request, and then finished a whole fsync."""
    requests: dict[str, tuple[str, int]] = {}
    store: list[Call] = []
    verdicts = []
    for call in calls(trace):
        if STORE.search(call.file):
            store.append(call)
        elif not call.file.startswith("socket:"):
            continue
        elif request := REQUEST.search(call.text):
            requests[call.file] = request[1], call.ended
        elif '"HTTP/1.1 200' in call.text and call.file in requests:
            key, asked = requests.pop(call.file)
            between = [each for each in store if asked < each.began and each.ended < call.began]
            writes = [each for each in between if "write" in each.name and key in each.text]
            syncs = [each for each in between if "sync" in each.name]
            verdicts.append(any(w.file == s.file and w.ended < s.began for w in writes for s in syncs))
    return verdicts
