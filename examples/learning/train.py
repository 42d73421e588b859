"""Trains a classifier on one member's share of Fashion-MNIST, and prints the test accuracy after each epoch.

With --agent it averages through Hearsay, and with --all-reduce through torch.distributed. With --server it plays all
members and their server (FedAvg). Otherwise it trains alone.
"""

# mypy: disable-error-code="import-not-found"

import argparse
import copy
import gzip
import json
import random
import sys
import time
import urllib.error
import urllib.parse
import urllib.request
import warnings
from collections.abc import Iterator
from email.message import Message
from pathlib import Path
from typing import NamedTuple

import torch
from safetensors.torch import load, save

BATCH = 30
STEPS_PER_EPOCH = 10
HELD_OUT = 600


class Images(NamedTuple):
    pixels: torch.Tensor
    labels: torch.Tensor

    def pick(self, indices: torch.Tensor) -> "Images":
        return Images(self.pixels[indices], self.labels[indices])


class Answer(NamedTuple):
    body: bytes
    headers: Message


class Agent:
    """One run's model at a Hearsay agent."""

    def __init__(self, address: str, name: str) -> None:
        self.name = urllib.parse.quote(name, safe="")
        self.url = f"http://{address}/v1/models"
        self.opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))

    def start(self, model: torch.nn.Module, members: int) -> int:
        """Waits for the members, loads the model to train, and returns how many steps this member has taken."""
        return int(self.exchange(model, f"start?smooth=true&wait=10m&min={members}")["Hearsay-Calls"])

    def average(self, model: torch.nn.Module, samples: int) -> None:
        self.exchange(model, f"average?smooth=true&samples={samples}")

    def finish(self, model: torch.nn.Module) -> None:
        self.exchange(model, "finish?smooth=true&wait=10m")

    def exchange(self, model: torch.nn.Module, action: str) -> Message:
        answer = self.call(f"/{self.name}/{action}", save(model.state_dict()), "application/octet-stream")
        model.load_state_dict(load(answer.body))
        return answer.headers

    def judge(self, model: torch.nn.Module, images: Images) -> None:
        """Scores the own model and a random member's, on images that never leave this process."""
        self.score({"metric": "accuracy", "value": accuracy(model, images)})
        member = random.choice(json.loads(self.call(f"?name={self.name}").body)["models"][0]["offers"])["member"]
        theirs = network()
        try:
            theirs.load_state_dict(load(self.call(f"/{self.name}?member={member}").body))
        except urllib.error.HTTPError as error:
            print(f"cannot judge {member}: {error.read().decode()}", file=sys.stderr)
        else:
            self.score({"member": member, "metric": "accuracy", "value": accuracy(theirs, images)})

    def score(self, score: dict[str, object]) -> None:
        self.call(f"/{self.name}/scores", json.dumps(score).encode())

    def call(self, path: str, body: bytes | None = None, content_type: str = "application/json") -> Answer:
        with self.opener.open(urllib.request.Request(self.url + path, body, {"Content-Type": content_type})) as answer:
            if "Hearsay-Warning" in answer.headers:
                warnings.warn(answer.headers["Hearsay-Warning"], stacklevel=1)
            return Answer(answer.read(), answer.headers)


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


def share(images: Images, member: int, args: argparse.Namespace) -> Images:
    """Deals each class out to --holders consecutive members."""
    order = torch.randperm(len(images.labels), generator=torch.Generator().manual_seed(args.seed))
    owners = (images.labels[order] + torch.arange(len(order)) % args.holders) % args.members
    return images.pick(order[owners == member])


def steps(model: torch.nn.Module, images: Images, args: argparse.Namespace, done: int = 0) -> Iterator[int]:
    """Trains on all but the held-out images, and yields the number of samples after each step that is not done."""
    for epoch in range(args.epochs):
        order = HELD_OUT + torch.randperm(len(images.labels) - HELD_OUT)[: args.images]
        for step, indices in enumerate(order.tensor_split(STEPS_PER_EPOCH)):
            if epoch * STEPS_PER_EPOCH + step < done:
                continue
            train(model, images.pick(indices), args.rate * (1 - (epoch + step / STEPS_PER_EPOCH) / args.epochs))
            yield len(indices)


def run_server(model: torch.nn.Module, test: Images, args: argparse.Namespace) -> None:
    images = read(args.data, "train")
    models = [copy.deepcopy(model) for _ in range(args.members)]
    trainers = [steps(own, share(images, member, args), args) for member, own in enumerate(models)]
    for step, samples in enumerate(zip(*trainers), 1):
        states = [own.state_dict() for own in models]
        mean = {name: sum(n * state[name] for n, state in zip(samples, states)) / sum(samples) for name in states[0]}
        for own in models:
            own.load_state_dict(mean)
        if step % STEPS_PER_EPOCH == 0:
            print(step // STEPS_PER_EPOCH, accuracy(models[0], test), flush=True)


def run_member(model: torch.nn.Module, test: Images, args: argparse.Namespace) -> None:
    images = share(read(args.data, "train"), args.member, args)
    agent = Agent(args.agent, args.name) if args.agent else None
    if args.all_reduce:
        torch.distributed.init_process_group("gloo", args.all_reduce, world_size=args.members, rank=args.member)
    done = agent.start(model, args.min or args.members) if agent else 0
    start = time.monotonic()

    def report(epoch: int) -> None:
        if agent:
            agent.judge(model, images.pick(torch.arange(HELD_OUT)))
        print(epoch, accuracy(model, test), flush=True)

    for step, samples in enumerate(steps(model, images, args, done), done + 1):
        if agent:
            time.sleep(max(0, start + (step - done) * args.step_seconds - time.monotonic()))
            agent.average(model, samples)
        elif args.all_reduce:
            all_reduce(model, args.members)
        if step % STEPS_PER_EPOCH == 0 and step < args.epochs * STEPS_PER_EPOCH:
            report(step // STEPS_PER_EPOCH)
    if agent:
        agent.finish(model)
    report(args.epochs)


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--data", type=Path, default=Path("/usr/share/datasets/fashion-mnist"))
    parser.add_argument("--members", type=int, default=5, help="into how many shares the images are split")
    parser.add_argument("--member", type=int, default=0, help="which share to take, from 0")
    parser.add_argument("--epochs", type=int, default=10)
    parser.add_argument("--holders", type=int, default=3, help="how many members have images of each class")
    parser.add_argument("--images", type=int, help="how many of its images a member takes in an epoch; all by default")
    parser.add_argument("--rate", type=float, default=0.3, help="the learning rate falls from this to zero")
    parser.add_argument("--step-seconds", type=float, default=0, help="with --agent: plays a machine that is this slow")
    parser.add_argument("--name", default="fashion", help="with --agent: the model's name; a new one for each run")
    parser.add_argument("--min", type=int, help="with --agent: how many members the start waits for; all by default")
    parser.add_argument("--seed", type=int, default=1, help="decides shares and first weights; equal for all members")
    together = parser.add_mutually_exclusive_group()
    together.add_argument("--agent", metavar="HOST:PORT", help="the HTTP address of this member's agent")
    together.add_argument("--all-reduce", metavar="URL", help="the init_method of torch.distributed")
    together.add_argument("--server", action="store_true", help="trains all members in this process, with FedAvg")
    return parser.parse_args()


def main() -> None:
    args = arguments()
    torch.set_num_threads(1)
    torch.manual_seed(args.seed)
    run = run_server if args.server else run_member
    try:
        run(network(), read(args.data, "t10k"), args)
    except urllib.error.HTTPError as error:
        sys.exit(f"the agent refuses: {error.read().decode()}")


if __name__ == "__main__":
    main()
