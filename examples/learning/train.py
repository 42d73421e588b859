"""Trains a classifier on one member's share of Fashion-MNIST, and prints the test accuracy after each epoch.

With --agent it averages through Hearsay, with --all-reduce through torch.distributed, and with neither it trains alone.
"""

# mypy: disable-error-code="import-not-found"

import argparse
import gzip
import json
import random
import sys
import urllib.error
import urllib.request
from pathlib import Path
from typing import NamedTuple

import torch
from safetensors.torch import load, save

BATCH = 30
STEPS_PER_EPOCH = 10
FIRST_RATE = 0.3
CLOSING_CALLS = 5
HELD_OUT = 600


class Images(NamedTuple):
    pixels: torch.Tensor
    labels: torch.Tensor

    def pick(self, indices: torch.Tensor) -> "Images":
        return Images(self.pixels[indices], self.labels[indices])


class Agent:
    """The model "fashion" at a Hearsay agent."""

    def __init__(self, address: str) -> None:
        self.url = f"http://{address}/v1/models"
        self.opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def average(self, model: torch.nn.Module, samples: int) -> None:
        merged = self.call(f"/fashion/average?samples={samples}", save(model.state_dict()), "application/octet-stream")
        model.load_state_dict(load(merged))

    def judge(self, model: torch.nn.Module, images: Images) -> None:
        """Scores the own model and a random member's, on images that never leave this process."""
        self.score({"metric": "accuracy", "value": accuracy(model, images)})
        member = random.choice(json.loads(self.call("?name=fashion"))["models"][0]["offers"])["member"]
        theirs = network()
        try:
            theirs.load_state_dict(load(self.call(f"/fashion?member={member}")))
        except urllib.error.HTTPError as error:
            print(f"cannot judge {member}: {error.read().decode()}", file=sys.stderr)
        else:
            self.score({"member": member, "metric": "accuracy", "value": accuracy(theirs, images)})

    def score(self, score: dict[str, object]) -> None:
        self.call("/fashion/scores", json.dumps(score).encode())

    def call(self, path: str, body: bytes | None = None, content_type: str = "application/json") -> bytes:
        with self.opener.open(urllib.request.Request(self.url + path, body, {"Content-Type": content_type})) as answer:
            return bytes(answer.read())


def network() -> torch.nn.Module:
    return torch.nn.Sequential(torch.nn.Linear(784, 64), torch.nn.ReLU(), torch.nn.Linear(64, 10))


def read(folder: Path, part: str) -> Images:
    def values(name: str, header_bytes: int) -> torch.Tensor:
        content = bytearray(gzip.decompress((folder / f"{part}-{name}-ubyte.gz").read_bytes()))
        return torch.frombuffer(content, dtype=torch.uint8, offset=header_bytes)

    return Images(values("images-idx3", 16).reshape(-1, 784), values("labels-idx1", 8).long())


def accuracy(model: torch.nn.Module, images: Images) -> float:
    with torch.no_grad():
        return float((model(images.pixels / 255).argmax(1) == images.labels).float().mean())


def train(model: torch.nn.Module, images: Images, rate: float) -> None:
    for pixels, labels in zip((images.pixels / 255).split(BATCH), images.labels.split(BATCH)):
        model.zero_grad()
        torch.nn.functional.cross_entropy(model(pixels), labels).backward()
        with torch.no_grad():
            for weights in model.parameters():
                weights.sub_(weights.grad, alpha=rate)


def all_reduce(model: torch.nn.Module, members: int) -> None:
    for weights in model.state_dict().values():
        torch.distributed.all_reduce(weights)
        weights /= members


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--data", type=Path, default=Path("/usr/share/datasets/fashion-mnist"))
    parser.add_argument("--members", type=int, default=5, help="into how many shares the images are split")
    parser.add_argument("--member", type=int, default=0, help="which share to take, from 0")
    parser.add_argument("--epochs", type=int, default=10)
    parser.add_argument("--seed", type=int, default=1, help="decides shares and first weights; equal for all members")
    together = parser.add_mutually_exclusive_group()
    together.add_argument("--agent", metavar="HOST:PORT", help="the HTTP address of this member's agent")
    together.add_argument("--all-reduce", metavar="URL", help="the init_method of torch.distributed")
    return parser.parse_args()


def main() -> None:
    args = arguments()
    torch.set_num_threads(1)
    torch.manual_seed(args.seed)
    model = network()
    everything, test = read(args.data, "train"), read(args.data, "t10k")
    share = torch.randperm(len(everything.labels))[args.member :: args.members]
    held_out, own = everything.pick(share[:HELD_OUT]), everything.pick(share[HELD_OUT:])
    agent = Agent(args.agent) if args.agent else None
    if args.all_reduce:
        torch.distributed.init_process_group("gloo", args.all_reduce, world_size=args.members, rank=args.member)

    for epoch in range(args.epochs):
        for step, indices in enumerate(torch.randperm(len(own.labels)).chunk(STEPS_PER_EPOCH)):
            train(model, own.pick(indices), FIRST_RATE * (1 - (epoch + step / STEPS_PER_EPOCH) / args.epochs))
            if agent:
                agent.average(model, len(indices))
            elif args.all_reduce:
                all_reduce(model, args.members)
        if agent:
            # Calls without training at the end bring the members together.
            for _ in range(CLOSING_CALLS if epoch == args.epochs - 1 else 0):
                agent.average(model, 0)
            agent.judge(model, held_out)
        print(epoch + 1, accuracy(model, test), flush=True)


if __name__ == "__main__":
    main()
