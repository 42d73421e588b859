/** Step 7: the network splits, both sides go on counting, and their counts merge. */
import { setText } from "../common/dom.js";
import { Closeup, MESSAGE } from "./closeup.js";
import { button } from "./controls.js";
import { number, text } from "./language.js";

/** As in CounterRun.java: the first half of the members is one side. */
const N = 10;
const add = (at, node) => [{ at, do: "add", node }];

let toggle = null;

export const split = {
  id: "split",
  figures: ["left", "added", "right"],
  legend: [["tells", "legend.current"], [behind, "legend.behind"], [MESSAGE, "legend.share"]],
  elsewhere: "counter.html",
  Stage: Closeup,
  create: (engine) => engine.counterRun(1),
  begin: () => ({ runs: [{ settings: { n: N }, stage: { layout: "halves" } }], pace: 0.6 }),
  plot: [add(300, 2), [{ at: 1500, do: "split" }], add(2000, 1), add(2700, 7), add(3400, 3), add(4100, 0), [{ at: 6000, do: "heal" }]],
  controls(step) {
    toggle = button("split.cut", () => step.act({ do: isSplit(step.show.actions) ? "heal" : "split" }), "primary");
    return [
      toggle,
      button("split.addleft", () => step.act({ do: "add", node: 2 })),
      button("split.addright", () => step.act({ do: "add", node: 7 })),
    ];
  },
  touched: (step, node) => step.act({ do: "add", node }),
  paint(context, stage, show) {
    const { playback, now } = show;
    const past = pastOf(show);
    const { width, height } = context.canvas;
    if (isSplit(past)) {
      context.beginPath();
      context.moveTo(width / 2, 0);
      context.lineTo(width / 2, height);
      context.setLineDash([10 * stage.ratio, 7 * stage.ratio]);
      context.strokeStyle = stage.palette.failed;
      context.lineWidth = 3 * stage.ratio;
      context.stroke();
      context.setLineDash([]);
    }
    stage.messages(playback.flights, now);
    const added = additions(past);
    playback.counter.forEach((value, node) => stage.member(node, number(value), value === added.length ? "alive" : "suspect", value === added.length));
    context.fillStyle = stage.palette.text;
    for (const { at, node } of added.filter((addition) => now - addition.at < 600)) {
      context.fillText("+1", stage.x[node] + Math.sign(stage.x[node] - width / 2) * 1.9 * stage.size, stage.y[node] - ((now - at) / 600) * stage.size);
    }
  },
  tell(show) {
    const past = pastOf(show);
    const added = additions(past).length;
    const { counter } = show.playback;
    const [left, right] = [counter.slice(0, N / 2), counter.slice(N / 2)].map((side) => Math.max(...side));
    const agreed = counter.every((value) => value === added);
    const healed = past.some((action) => action.do === "heal");
    const key = isSplit(past) ? "split.apart" : !healed ? "split.whole" : agreed ? "split.merged" : "split.merging";
    setText(toggle, text(isSplit(past) ? "split.heal" : "split.cut"));
    return { figures: { left, added, right }, status: text(key, { added }), over: agreed && !isSplit(past) };
  },
};

function pastOf({ actions, now }) {
  return actions.filter(({ at }) => at <= now);
}

function additions(actions) {
  return actions.filter((action) => action.do === "add");
}

function isSplit(actions) {
  return actions.findLast((action) => action.do !== "add")?.do === "split";
}

/** The legend's mark of a member that has not heard of every addition. */
function behind(context, middle, palette) {
  context.arc(middle, middle, middle * 0.58, 0, 7);
  context.strokeStyle = palette.suspect;
  context.lineWidth = middle * 0.2;
  context.stroke();
}
