/** Pieces of which the pages are made. */
import { el, setText } from "../common/dom.js";
import { count } from "../format.js";
import { statusIcon } from "../status.js";
import { shown } from "../text.js";

/** A page: a section with a heading, of which `beside` stands in the same line. */
export function page(name, title, beside, ...children) {
  const id = `${name}-title`;
  const heading = el("div", { class: "row heading" }, el("h1", { id }, title), beside);
  return el("section", { class: "page", id: `page-${name}`, "aria-labelledby": id }, heading, children);
}

/** A card with a heading, of which `beside` stands at the end of the same line; id is the heading's. */
export function card(id, title, beside, ...children) {
  const heading = el("h2", { id }, title);
  return el(
    "section",
    { class: "card", "aria-labelledby": id },
    beside === null ? heading : el("div", { class: "row" }, heading, beside),
    children,
  );
}

/** Marks an element that the page offers only to a token that may write, and returns it. */
export function writes(element) {
  element.classList.add("writes");
  return element;
}

/** A field to search with. */
export function searchField(id, placeholder) {
  return el("input", { type: "search", id, placeholder, autocomplete: "off", spellcheck: false, maxLength: 200 });
}

/**
 * Has something read soon, but not more often than that: asks that come while it waits are one.
 *
 * @returns a function that asks
 */
export function seldom(millis, read) {
  let timer = null;
  let asked = false;
  const ask = () => {
    asked = true;
    if (timer === null) {
      asked = false;
      timer = setTimeout(() => {
        timer = null;
        if (asked) {
          ask();
        }
      }, millis);
      read();
    }
  };
  return ask;
}

/** How many have each status. Each count is a switch that puts its status into the set `chosen`; {element, show(counts)}. */
export function statusCounts({ id, of, statuses }, chosen, changed) {
  const parts = new Map();
  for (const status of statuses) {
    const number = el("strong", {}, "0");
    const button = el(
      "button",
      { type: "button", class: "count", "aria-pressed": "false", "data-status-filter": status },
      statusIcon(status),
      number,
      status,
    );
    button.addEventListener("click", () => {
      const on = !chosen.delete(status);
      if (on) {
        chosen.add(status);
      }
      button.setAttribute("aria-pressed", String(on));
      changed();
    });
    parts.set(status, { button, number });
  }
  return {
    element: el(
      "div",
      { class: "counts", id, role: "group", "aria-label": `Show only ${of} that are` },
      [...parts.values()].map((part) => part.button),
    ),
    show: (counts) => {
      for (const status of statuses) {
        setText(parts.get(status).number, count(counts.get(status)));
        parts.get(status).button.dataset.count = counts.get(status);
      }
    },
  };
}

/** A table of members with their figures; its body holds rows of memberRow. */
export function memberTable(titleId, figures, body) {
  const heads = ["Member", ...figures].map((name, i) => el("th", { scope: "col", class: i > 0 ? "number" : null }, name));
  return el("table", { class: "shares", "aria-labelledby": titleId }, el("thead", {}, el("tr", {}, heads)), body);
}

/** A member with its colour and figures. Its name is a switch that makes it `view.chosen`. */
export function memberRow(name, colour, figures, view) {
  const dot = el("span", { class: "owner-dot" });
  dot.style.background = colour;
  const onclick = () => {
    view.chosen = view.chosen === name ? null : name;
    view.redraw();
  };
  return el(
    "tr",
    { "data-key": name },
    el("th", { scope: "row" }, el("button", { type: "button", class: "plain", "aria-pressed": String(view.chosen === name), onclick }, dot, shown(name))),
    figures.map((text) => el("td", { class: "number" }, text)),
  );
}
