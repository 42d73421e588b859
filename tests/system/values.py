"""The sizes of what clients send, and the short form that a long value has in a history."""

import base64
import random
import zlib

# Bytes: the limits of the manual.
MAX_KEY, MAX_VALUE, MAX_MESSAGE, MAX_REQUEST, MAX_STATE = 512, 64 << 10, 1 << 20, 16 << 20, 16_000_000


def draw_size(chance: random.Random, limit: int) -> int:
    """One in fifty is the limit, and one in ten has any order of magnitude. 0 means as short as possible."""
    return chance.choices([limit, int(limit ** chance.random()), 0], [1, 5, 44])[0]


def padded(number: int, size: int) -> str:
    text = str(number)
    if size <= len(text):
        return text
    return f"{text}:{base64.b64encode(random.Random(number).randbytes(size)).decode()}"[:size]


def summary(value: str | None) -> str | None:
    """A long value becomes BEGINNING:CHECKSUM:LENGTH."""
    if value is None or len(value) <= 24:
        return value
    return f"{value[:8]}:{zlib.crc32(value.encode()):x}:{len(value)}"


def matches(heard: str | int | None, summarized: str | None) -> bool:
    """An agent's watcher hears only the length of a long value."""
    return str(summarized).endswith(f":{heard}") if isinstance(heard, int) else heard == summarized
