/** A picture of so few members that each is a large disc with a label, and each message can be followed. */
import { cross } from "../common/glyphs.js";
import { Stage } from "../common/stage.js";

/** How far the middle of an arrow is drawn towards the middle of the picture, and of how many pieces the arrow is made. */
const BEND = 0.6;
const POINTS = 120;

/** The name of the member in that place. */
export function letter(place) {
  return String.fromCharCode("A".charCodeAt(0) + place);
}

/** The legend's marks of a message on its way, and of one that has told somebody the news. */
export const MESSAGE = (context, middle, palette) => markArrow(context, middle, palette.packets[0]);
export const TOLD = (context, middle, palette) => markArrow(context, middle, palette.alive);

function markArrow(context, middle, colour) {
  context.fillStyle = colour;
  context.fillRect(0, middle * 0.9, middle * 1.2, middle * 0.2);
  [[1.9, 1], [1, 0.55], [1, 1.45]].forEach(([x, y]) => context.lineTo(x * middle, y * middle));
  context.fill();
}

/** A stage that only clears its canvas. The scene paints it, with these methods. */
export class Closeup extends Stage {
  #context;

  constructor(canvas, options) {
    super(canvas, options);
    this.#context = canvas.getContext("2d");
  }

  draw() {
    this.#context.clearRect(0, 0, this.#context.canvas.width, this.#context.canvas.height);
  }

  /** The radius of a member, in pixels of the canvas. */
  get size() {
    return Math.min(this.#context.canvas.width, this.#context.canvas.height) * (this.n > 12 ? 0.046 : 0.058);
  }

  /** Draws a member, filled or hollow, in a colour of the palette. */
  member(node, label, colour, filled) {
    const context = this.#context;
    const { palette, size } = this;
    context.beginPath();
    context.arc(this.x[node], this.y[node], size, 0, 7);
    context.fillStyle = filled ? palette[colour] : palette.card;
    context.strokeStyle = palette[colour];
    context.lineWidth = 2 * this.ratio;
    context.fill();
    context.stroke();
    context.fillStyle = filled ? palette.card : palette[colour === "blank" ? "quiet" : colour];
    context.font = `600 ${size * 0.95}px system-ui, sans-serif`;
    context.textAlign = "center";
    context.textBaseline = "middle";
    context.fillText(label, this.x[node], this.y[node] + size * 0.05);
  }

  /** Draws what a member thinks beside it, towards the middle of the picture, in a colour of the palette. */
  badge(node, words, colour) {
    const context = this.#context;
    const { size } = this;
    const [x, y] = [this.x[node] - this.layout.x[node] * size * 1.7, this.y[node] - this.layout.y[node] * size * 1.45];
    context.beginPath();
    context.roundRect(x - size * 0.85, y - size * 0.55, size * 1.7, size * 1.1, size * 0.4);
    context.fillStyle = this.palette[colour];
    context.fill();
    context.fillStyle = this.palette.card;
    context.font = `700 ${size * 0.75}px system-ui, sans-serif`;
    context.fillText(words, x, y + size * 0.04);
  }

  /** Draws an arrow from one member towards another, as far as `part` (0 to 1) of the way. `width` is in pixels of the page. */
  arrow(from, to, { part = 1, colour, width, alpha = 1 }) {
    const context = this.#context;
    const way = this.#way(from, to);
    const at = Math.max(1, Math.round(part * (way.length - 1)));
    const [tip, before] = [way[at], way[at - 1]];
    const angle = Math.atan2(tip[1] - before[1], tip[0] - before[0]);
    const head = (5 + 2.5 * width) * this.ratio;
    const back = (turn) => [tip[0] - head * Math.cos(angle + turn), tip[1] - head * Math.sin(angle + turn)];
    context.globalAlpha = alpha;
    context.strokeStyle = context.fillStyle = colour;
    context.lineWidth = width * this.ratio;
    context.beginPath();
    way.slice(0, at).filter(([x, y]) => Math.hypot(tip[0] - x, tip[1] - y) > head * 0.6).forEach((point) => context.lineTo(...point));
    context.stroke();
    context.beginPath();
    [tip, back(0.42), back(-0.42)].forEach((point) => context.lineTo(...point));
    context.fill();
    context.globalAlpha = 1;
  }

  /** Draws the messages that are on their way at that moment. Only a split loses any, so a lost one ends at the middle line. */
  messages(flights, ms, alpha = 1) {
    const context = this.#context;
    for (let i = 0; i < flights.count; i++) {
      const [from, to, lost] = [flights.from[i], flights.to[i], flights.arrives[i] < 0];
      const part = (ms - flights.at[i]) / (lost ? flights.lostFor : flights.arrives[i] - flights.at[i]);
      const way = this.#way(from, to);
      const side = (x) => x < context.canvas.width / 2;
      const wall = lost ? way.findIndex(([x]) => side(x) !== side(this.x[from])) : -1;
      const stopped = wall >= 0 && part * (way.length - 1) > wall;
      this.arrow(from, to, { part: stopped ? wall / (way.length - 1) : part, colour: this.palette.packets[0], width: 2, alpha: stopped ? 0.3 : alpha });
      if (stopped) {
        context.beginPath();
        cross(context, ...way[wall], 6 * this.ratio);
        context.strokeStyle = this.palette.failed;
        context.lineWidth = 3 * this.ratio;
        context.stroke();
      }
    }
  }

  /** Points from the rim of one member to the rim of another. They bend towards the middle, to keep clear of those between. */
  #way(from, to) {
    const { width, height } = this.#context.canvas;
    const curve = (places, middle, t) => {
      const bend = middle + ((places[from] + places[to]) / 2 - middle) * (1 - BEND);
      return (1 - t) ** 2 * places[from] + 2 * t * (1 - t) * bend + t ** 2 * places[to];
    };
    const outside = ([x, y], node) => Math.hypot(x - this.x[node], y - this.y[node]) > this.size + 2 * this.ratio;
    return Array.from({ length: POINTS + 1 }, (_, i) => [curve(this.x, width / 2, i / POINTS), curve(this.y, height / 2, i / POINTS)])
      .filter((point) => outside(point, from) && outside(point, to));
  }
}
