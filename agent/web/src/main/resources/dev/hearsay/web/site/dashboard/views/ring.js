/** Draws partitions on a ring. Those that moved stand out, and an inner band shows where they came from. */
import { el, svg } from "../common/dom.js";
import { count, counted } from "../format.js";
import { cut, visible } from "../text.js";

/** Inner and outer radius of each band, in a picture that reaches to 200. */
const BANDS = { kept: [128, 160], moved: [128, 174], former: [113, 123] };
const LABEL_RADIUS = 187;
/** The share of the ring that one letter of a label needs. */
const LETTER_TURNS = 0.008;
/** How many colours base.css has. */
const PALETTE = 6;

/** The picture, and a line about the partition under the pointer. */
export class Ring {
  #picture = svg("svg", { id: "ring", viewBox: "-200 -200 400 400", role: "img" });
  #detail = el("p", { class: "detail quiet", id: "ring-detail" });
  #colours = new Map();
  #moves;
  #order = [];
  element = el("div", {}, this.#picture, this.#detail);

  constructor() {
    this.#picture.addEventListener("pointermove", (event) => this.#point(event));
    this.#picture.addEventListener("pointerdown", (event) => this.#point(event));
    this.#picture.addEventListener("mouseleave", () => this.#explain());
  }

  /** Draws the map of a Moves. If a member is chosen, the partitions of the others are grey. */
  draw(moves, { byOwner, chosen }) {
    this.#moves = moves;
    this.#order = moves.order(byOwner);
    this.#assignColours(moves.shares().map((share) => share.name));
    const { map, changes } = moves;
    const [number, words] = changes.length > 0 ? [changes[0].moved, `of ${count(map.count)} moved`] : [map.count, map.count === 1 ? "partition" : "partitions"];
    const members = counted(map.members.length, "member");
    this.#picture.setAttribute("aria-label", `Ring: ${count(number)} ${words}, ${members}. The table lists their shares.`);
    this.#picture.classList.toggle("changed", changes[0]?.moved > 0);
    this.#picture.classList.toggle("grouped", byOwner && map.members.length <= 50);
    this.#picture.replaceChildren(
      ...this.#bands(chosen),
      ...(byOwner ? nameLabels(map) : numberLabels(map)),
      ...map.keys.map((key) => marker((this.#order.indexOf(key.partition) + 0.5) / map.count)),
      svg("text", { class: "total", y: -20 }, count(number)),
      svg("text", { y: 14 }, words),
      svg("text", { y: 34 }, members),
    );
    this.#explain();
  }

  /** A member's colour in CSS. */
  colour(name) {
    const number = this.#colours.get(name);
    if (number === undefined) {
      return "var(--blank)";
    }
    // The golden angle keeps neighbouring hues apart.
    return number < PALETTE ? `var(--c${number})` : `oklch(0.68 0.13 ${(number * 137.5) % 360})`;
  }

  /* A member keeps its colour while others come and go. */
  #assignColours(names) {
    const known = this.#colours;
    const taken = new Set(names.map((name) => known.get(name)));
    const free = [...names.keys()].filter((number) => !taken.has(number)).reverse();
    this.#colours = new Map(names.map((name) => [name, known.get(name) ?? free.pop()]));
  }

  /* One path for each band and colour, however many partitions there are. */
  #bands(chosen) {
    const paths = new Map();
    for (const { owner, former, from, to } of this.#moves.runs(this.#order)) {
      const wanted = chosen === null || chosen === owner || chosen === former;
      for (const [band, name] of Object.entries(owner === former ? { kept: owner } : { moved: owner, former })) {
        const fill = wanted ? this.colour(name) : "var(--line)";
        const path = paths.get(band + fill) ?? { class: band, fill, d: "" };
        path.d += sector(BANDS[band], from / this.#order.length, to / this.#order.length);
        paths.set(band + fill, path);
      }
    }
    return [...paths.values()].map((path) => svg("path", path));
  }

  #explain() {
    this.#detail.textContent =
      this.#moves.changes[0]?.moved > 0
        ? "Raised parts moved in the latest change. The inner band shows their former owners."
        : "Each color is an owner. Hover over the ring to see a partition.";
  }

  #point(event) {
    const { x, y } = new DOMPoint(event.clientX, event.clientY).matrixTransform(this.#picture.getScreenCTM().inverse());
    if (Math.hypot(x, y) < BANDS.former[0] || Math.hypot(x, y) > LABEL_RADIUS) {
      this.#explain();
      return;
    }
    const { map, owners, before } = this.#moves;
    const partition = this.#order[Math.floor(((Math.atan2(x, -y) / (2 * Math.PI) + 1) % 1) * map.count)];
    const names = map.partitions[partition].map((index) => map.members[index].name);
    const source = before[partition] === owners[partition] ? "" : ` Former owner: ${visible(before[partition] ?? "none")}.`;
    this.#detail.textContent = describePartition(partition, names) + source;
  }
}

/** A sentence about a partition and its replicas. */
export function describePartition(partition, [owner = "no member", ...others]) {
  return visible(`Partition ${partition} belongs to ${owner}${others.length > 0 ? `, with copies on ${others.join(", ")}` : ""}.`);
}

function nameLabels(map) {
  let end = 0;
  return map.members.flatMap(({ name, owns }) => {
    const text = cut(visible(name), 16);
    end += owns;
    return owns / map.count > text.length * LETTER_TURNS ? [label(text, (end - owns / 2) / map.count)] : [];
  });
}

function numberLabels(map) {
  const partitions = new Set(Array.from({ length: 8 }, (_, eighth) => Math.floor((eighth * map.count) / 8)));
  return [...partitions].map((partition) => label(String(partition), (partition + 0.5) / map.count));
}

function label(text, turn) {
  const upright = turn > 0.25 && turn < 0.75 ? 180 : 0;
  return svg("text", { transform: `rotate(${turn * 360}) translate(0 ${-LABEL_RADIUS}) rotate(${upright})` }, text);
}

function marker(turn) {
  return svg("path", { class: "marker", d: "M-1-176h2v68l6 12h-14l6-12z", transform: `rotate(${turn * 360})` });
}

/* Each edge is two arcs, because one arc cannot be a full circle. */
function sector([inner, outer], from, to) {
  const at = (radius, turn) => `${(radius * Math.sin(turn * 2 * Math.PI)).toFixed(2)} ${(-radius * Math.cos(turn * 2 * Math.PI)).toFixed(2)}`;
  const edge = (radius, sweep, end) => [(from + to) / 2, end].map((turn) => `A${radius} ${radius} 0 0 ${sweep} ${at(radius, turn)}`).join("");
  return `M${at(outer, from)}${edge(outer, 1, to)}L${at(inner, to)}${edge(inner, 0, from)}z`;
}
