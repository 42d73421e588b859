/** Long lists that change while they are read: a pager, and rows that keep their focus and selected text. */
import { el, setText } from "../common/dom.js";
import { count } from "../format.js";

/** Shows a part of a list, says which, and has buttons for the other parts. */
export class Pager {
  #size;
  #page = 0;
  #range;
  #before;
  #after;

  /**
   * @param name what the ids of its elements begin with
   * @param turned called when the reader wants another part
   */
  constructor(name, size, turned) {
    const turn = (pages) => () => {
      this.#page += pages;
      turned();
    };
    this.#size = size;
    this.#range = el("p", { class: "quiet", id: `${name}-range`, role: "status" });
    this.#before = el("button", { type: "button", id: `${name}-before`, onclick: turn(-1) }, "Previous");
    this.#after = el("button", { type: "button", id: `${name}-after`, onclick: turn(1) }, "Next");
    this.element = el("div", { class: "row pager" }, this.#range, this.#before, this.#after);
  }

  /** Goes back to the first part. */
  reset() {
    this.#page = 0;
  }

  /** The current part of the items that match a filter; total counts the others too. */
  part(items, total) {
    this.#page = Math.max(0, Math.min(this.#page, Math.ceil(items.length / this.#size) - 1));
    const first = this.#page * this.#size;
    const last = Math.min(items.length, first + this.#size);
    const of = items.length === total ? count(total) : `${count(items.length)} that match, of ${count(total)}`;
    const range = items.length === 0 ? `None of ${count(total)}` : `${count(first + 1)} to ${count(last)} of ${of}`;
    setText(this.#range, range);
    this.#before.disabled = first === 0;
    this.#after.disabled = last >= items.length;
    return items.slice(first, last);
  }
}

const CONTROLS = "a, button";

/**
 * Makes the rows the children of the list. Each has a unique data-key. A present row that looks the same stays in place, and the
 * focus follows a row that is replaced or moved.
 */
export function showRows(list, rows) {
  const present = new Map([...list.children].map((row) => [row.dataset.key, row]));
  const focused = [...list.children].find((row) => row.contains(document.activeElement));
  const control = [...(focused?.querySelectorAll(CONTROLS) ?? [])].indexOf(document.activeElement);
  const wanted = rows.map((row) => (present.get(row.dataset.key)?.isEqualNode(row) ? present.get(row.dataset.key) : row));
  const kept = new Set(wanted);
  present.forEach((row) => kept.has(row) || row.remove());
  wanted.forEach((row, i) => list.children[i] === row || list.insertBefore(row, list.children[i] ?? null));
  if (focused !== undefined) {
    const row = wanted.find((each) => each.dataset.key === focused.dataset.key);
    row?.querySelectorAll(CONTROLS)[control]?.focus({ preventScroll: true });
  }
}
