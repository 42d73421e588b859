/** What one can do to the run: shares of nodes, partitions, loss; and the list of what was done. */
import { byId, el } from "../common/dom.js";
import { PROCESS } from "../common/playback.js";
import { groupsOf } from "./cuts.js";
import { nodes, number, time } from "./words.js";

/** Nodes that are named in the list of actions; of more, their number. */
const NAMED_MOST = 6;
/** Nodes of a share that are chosen one by one. */
const SCATTERED_MOST = 400;

const WORDS = { partition: "cut off" };
/** What must have happened to a node last for an action to fit it, as in the engine's ActionRules. */
const FITS_AFTER = { crash: ["restart", "pause", "resume"], restart: ["crash"], pause: ["restart", "resume"], resume: ["pause"] };

export class Faults {
  #session;
  #stages;

  constructor(session, stages) {
    this.#session = session;
    this.#stages = stages;
    const problem = el("p", { class: "problem", id: "fault-problem", role: "alert" });
    byId("faults").replaceChildren(...this.#shares(), this.#loss(), problem);
    session.addEventListener("changed", () => this.#list());
    session.addEventListener("loaded", () => {
      byId("loss-now").value = String(session.settings[0].loss);
      byId("fault-problem").textContent = "";
    });
  }

  heal() {
    const { player } = this.#session;
    if (player.tracks.every((track) => groupsOf(track, player.now).count === 1)) {
      this.#session.say("warn", ["Nothing is cut off at this moment: there is nothing to heal."]);
    } else {
      this.#session.act({ do: "heal" });
    }
  }

  #shares() {
    const draw = this.#button("draw-cut", "Draw a cut by touch", () => {
      this.#stages.setCutting(!this.#stages.cutting);
      draw.setAttribute("aria-pressed", String(this.#stages.cutting));
    });
    draw.setAttribute("aria-pressed", "false");
    return [
      el("div", { class: "line" }, el("label", { for: "share" }, "Share of the nodes, %"), this.#field("share", "10")),
      el("div", { class: "buttons" },
        this.#button("crash-share", "Crash", () => this.#actOnShare("crash", PROCESS.up)),
        this.#button("pause-share", "Pause", () => this.#actOnShare("pause", PROCESS.up)),
        this.#button("cut-share", "Cut off", () => this.#cutShare()),
        this.#button("heal", "Heal", () => this.heal()),
        this.#button("restart-all", "Restart all", () => this.#actOnAll("restart", PROCESS.down)),
        this.#button("resume-all", "Resume all", () => this.#actOnAll("resume", PROCESS.paused)),
        draw),
      el("p", { class: "help" }, "Drag a line across the stage: the smaller side is cut off."),
    ];
  }

  #loss() {
    return el("div", { class: "line" }, el("label", { for: "loss-now" }, "Loss from now on, %"), this.#field("loss-now", "0"),
      this.#button("set-loss", "Set", () => this.#setLoss()));
  }

  #field(id, value) {
    return el("input", { id, type: "text", inputMode: "decimal", value, autocomplete: "off", "aria-describedby": "fault-problem" });
  }

  #button(id, text, onclick) {
    return el("button", { type: "button", id, onclick }, text);
  }

  /** Chosen evenly from those that are in that state, beginning at random: which they were is in the link. */
  #actOnShare(what, process) {
    const share = this.#number("share", "Share", 0, 100);
    if (share === null) {
      return;
    }
    const chosen = shareOf(this.#sizes(), share, this.#nodesIn(process), sample);
    if (chosen.length === 0) {
      this.#session.say("warn", [`${share} % of the running nodes is less than one node, so nothing happens.`]);
      return;
    }
    this.#session.act({ do: what, nodes: chosen });
  }

  #actOnAll(what, process) {
    const able = this.#nodesIn(process);
    if (able.length === 0) {
      this.#session.say("warn", [what === "restart" ? "No node is down." : "No node is paused."]);
      return;
    }
    this.#session.act({ do: what, nodes: able });
  }

  /** The nodes of the highest numbers: those on the stage's edge, or side by side in the ring. */
  #cutShare() {
    const share = this.#number("share", "Share", 0, 100);
    if (share === null) {
      return;
    }
    const sizes = this.#sizes();
    // The first node stays, so that no side is empty.
    const able = Array.from({ length: Math.max(...sizes) - 1 }, (_, i) => i + 1);
    const chosen = shareOf(sizes, share, able, (from, count) => from.slice(from.length - count));
    if (chosen.length === 0) {
      this.#session.say("warn", [`${share} % of ${nodes(Math.max(...sizes))} is less than one node, so nothing is cut off.`]);
      return;
    }
    this.#session.act({ do: "partition", nodes: chosen });
  }

  #setLoss() {
    const { min, max } = this.#session.schema.find((spec) => spec.name === "loss");
    const value = this.#number("loss-now", "Loss", min, max);
    if (value !== null) {
      this.#session.act({ do: "loss", value });
    }
  }

  /** The number in a field, or null, with the rule that it breaks beside it. */
  #number(id, label, min, max) {
    const field = byId(id);
    const text = field.value.trim();
    const value = text === "" ? NaN : Number(text);
    const bad = !(value >= min && value <= max);
    field.setAttribute("aria-invalid", String(bad));
    byId("fault-problem").textContent = bad ? `${label}: '${text}' must be a number from ${min} to ${max}` : "";
    return bad ? null : value;
  }

  #nodesIn(process) {
    const { playback } = this.#session.player.largest;
    const found = [];
    playback.process.forEach((one, node) => {
      if (one === process) {
        found.push(node);
      }
    });
    return found;
  }

  #sizes() {
    return this.#session.settings.map(({ n }) => n);
  }

  #list() {
    const { actions } = this.#session.player;
    const words = inWords(actions);
    byId("actions").replaceChildren(...(actions.length === 0 ? [el("li", { class: "quiet" }, "none")] : actions.map((action, i) => el("li", {},
      el("span", {}, `${time(action.at)}: ${words[i]} `),
      el("button", { type: "button", class: "plain", "aria-label": `Without: ${time(action.at)}, ${words[i]}`,
        title: "Replay the run without this action", onclick: () => this.#session.remove(action) }, "×")))));
  }
}

/**
 * The nodes that make up that share of each size. An action happens to both sides as far as they have its nodes, so the smaller side's
 * share comes from the nodes that both have, and the rest of the larger side's from those beyond.
 *
 * @param share in percent
 * @param able the nodes to choose from, in order
 * @param pick gives so many of a list of nodes, in order
 */
export function shareOf(sizes, share, able, pick) {
  let chosen = [];
  let begin = 0;
  for (const n of sizes.toSorted((one, other) => one - other)) {
    const from = able.filter((node) => node >= begin && node < n);
    chosen = chosen.concat(pick(from, Math.min(from.length, Math.round((share / 100) * n) - chosen.length)));
    begin = n;
  }
  return chosen;
}

/** What each of the actions, which are in the order of time, does to which nodes, and which nodes it skips. */
export function inWords(actions) {
  const last = new Map();
  const named = (some) => (some.length <= NAMED_MOST ? some.join(", ") : `${number(some.length)} nodes`);
  return actions.map((action) => {
    const what = action.do === "loss" ? `loss of ${action.value} %` : WORDS[action.do] ?? action.do;
    const done = [];
    const skipped = [];
    for (const node of action.nodes ?? []) {
      const after = FITS_AFTER[action.do];
      const fits = !after || after.includes(last.get(node) ?? "restart");
      (fits ? done : skipped).push(node);
      if (after && fits) {
        last.set(node, action.do);
      }
    }
    return `${what} ${named(done)}`.trim() + (skipped.length > 0 ? ` (skips ${named(skipped)})` : "");
  });
}

/**
 * So many of them, at random, in order. If they are many, they follow each other: for the protocol that is as good, and a link says it
 * in a few characters.
 */
function sample(from, count) {
  if (count > SCATTERED_MOST) {
    const begin = Math.floor(Math.random() * (from.length - count + 1));
    return from.slice(begin, begin + count);
  }
  const rest = [...from];
  for (let i = 0; i < count; i++) {
    const other = i + Math.floor(Math.random() * (rest.length - i));
    [rest[i], rest[other]] = [rest[other], rest[i]];
  }
  return rest.slice(0, count).sort((one, other) => one - other);
}
