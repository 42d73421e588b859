/** Who owns which partitions, and what the latest change of members moved. */
import { query } from "../api.js";
import { el, setText } from "../common/dom.js";
import { clock, count, counted } from "../format.js";
import { Moves } from "../moves.js";
import { visible } from "../text.js";
import { card, memberRow, memberTable, page, searchField, seldom } from "./parts.js";
import { placementForm, settingsOf } from "./placement.js";
import { Ring, describePartition } from "./ring.js";
import { Pager, showRows } from "./rows.js";

/** The shortest time between two readings of the map. */
const LOAD_MILLIS = 500;
const RETRY_MILLIS = 3000;
const ROWS = 10;
/** Most names or warnings in one line. */
const MOST_LISTED = 3;

/** Makes the page; {element, title(), show(parts), hide()}. */
export function partitionsView(app) {
  const view = { settings: [], moves: new Moves(), chosen: null, problem: "", active: false, redraw: () => app.frames.mark("partitions") };
  const parts = skeleton(view);
  const load = loader(app, parts, view);
  parts.key.addEventListener("input", load);
  app.frames.watch(["partitions"], () => draw(parts, view));
  app.session.listen(({ event }) => view.active && (event === "member" || event === "loaded") && load());
  return {
    element: parts.element,
    title: () => "Partitions",
    show: (place) => {
      const settings = settingsOf(place);
      if (query(settings) !== query(view.settings)) {
        Object.assign(view, { settings, moves: new Moves() });
      }
      // The menu leads back to the same settings.
      document.querySelector("#nav [data-page=partitions]").hash = location.hash;
      parts.form.show(settings);
      view.active = true;
      view.redraw();
      load();
    },
    hide: () => (view.active = false),
  };
}

/* Returns a function that asks for a reading. One runs at a time, so that maps arrive in order. */
function loader(app, parts, view) {
  let reading = false;
  let retry;
  const load = seldom(LOAD_MILLIS, async () => {
    if (reading) {
      load();
    } else if (view.active) {
      clearTimeout(retry);
      reading = true;
      await read(app, parts, view);
      reading = false;
      if (view.problem !== "" && app.session.live) {
        retry = setTimeout(load, RETRY_MILLIS);
      }
      view.redraw();
    }
  });
  return load;
}

async function read(app, parts, view) {
  const { moves, settings } = view;
  try {
    const map = await app.api.get("/v1/partitions" + query([...settings, ["key", parts.key.value], ["detailed", "true"]]));
    const change = moves.take(map, Date.now());
    view.problem = "";
    if (change !== null) {
      app.announcer.say(`${counted(change.moved, "partition")} moved`);
    }
  } catch (problem) {
    view.problem = problem.status === 400 ? "" : `The map cannot be read: ${problem.message}`;
    if (problem.status === 400 && moves === view.moves) {
      view.active = false;
      parts.form.refuse(problem);
    }
  }
}

function skeleton(view) {
  const parts = {
    form: placementForm(),
    ring: new Ring(),
    order: el("select", { id: "ring-order", class: "end", "aria-label": "Order of the ring", onchange: view.redraw }, el("option", {}, "by owner"), el("option", {}, "by number")),
    key: searchField("partitions-key", "such as cart:17"),
    owners: el("p", { class: "notice", id: "partitions-owners", role: "status" }),
    note: el("p", { class: "notice", id: "partitions-note", role: "status" }),
    version: el("code", { class: "end quiet", title: "Agents that agree show the same version" }),
    shares: el("tbody", { id: "shares" }),
    pager: new Pager("shares", ROWS, view.redraw),
    changes: el("ol", { class: "events", id: "moves" }),
  };
  // A shortened key would have another owner.
  parts.key.removeAttribute("maxlength");
  const table = memberTable("shares-title", ["Owns", "Share", "Holds", "Moved"], parts.shares);
  const legend = el("p", { class: "quiet small" }, "The column Holds includes copies. Choose a member to find it on the ring.");
  parts.map = el(
    "div",
    { class: "two" },
    card("ring-title", "Ring", parts.order, parts.ring.element),
    el("div", { class: "column" }, card("shares-title", "Shares", parts.version, table, legend, parts.pager.element), card("moves-title", "Changes", null, parts.changes)),
  );
  const search = el("span", { class: "row end grow" }, el("label", { for: "partitions-key" }, "Find a key"), parts.key);
  parts.element = page("partitions", "Partitions", search, parts.owners, parts.note, el("div", { class: "column" }, parts.map, parts.form.element));
  return parts;
}

function draw(parts, view) {
  const { map, changes } = view.moves;
  const warning = visible(view.problem || warnings(map));
  const key = map?.keys[0];
  setText(parts.note, warning || (map === null && view.active ? "Reading the map …" : ""));
  parts.note.classList.toggle("warn", warning !== "");
  // The answer names its key, because the reader may have typed on.
  setText(parts.owners, key === undefined ? "" : `${visible(key.key)}: ${describePartition(key.partition, key.owners)}`);
  parts.map.hidden = map === null;
  if (map === null) {
    return;
  }
  const shares = view.moves.shares();
  if (!shares.some((share) => share.name === view.chosen)) {
    view.chosen = null;
  }
  parts.ring.draw(view.moves, { byOwner: parts.order.value === "by owner", chosen: view.chosen });
  setText(parts.version, `version ${map.version}`);
  parts.pager.element.hidden = shares.length <= ROWS;
  shares.sort((a, b) => b.gained + b.lost - a.gained - a.lost);
  showRows(parts.shares, parts.pager.part(shares, shares.length).map((share) => shareRow(share, parts.ring.colour(share.name), view)));
  const none = el("li", { class: "quiet", "data-key": "none" }, "None yet. Partitions move when a member joins, leaves or fails.");
  showRows(parts.changes, changes.length > 0 ? changes.map(changeRow) : [none]);
}

function warnings(map) {
  return map?.members.length === 0 ? "No member takes part. An owner must be alive, match Among, and weigh more than 0." : few(map?.warnings ?? [], ". ");
}

function shareRow({ name, owns, holds, gained, lost }, colour, view) {
  const moved = `${gained > 0 ? `+${count(gained)}` : ""} ${lost > 0 ? `−${count(lost)}` : ""}`.trim() || "0";
  return memberRow(name, colour, [count(owns), `${((100 * owns) / view.moves.map.count).toFixed(1)}%`, count(holds), moved], view);
}

function changeRow({ at, moved, added, removed }) {
  const causes = Object.entries({ added, removed }).flatMap(([verb, names]) => (names.length > 0 ? [`${few(names, ", ")} ${verb}`] : []));
  const text = `${counted(moved, "partition")} moved: ${causes.join(", ") || "weights or zones changed"}`;
  return el("li", { class: "line", "data-key": at }, el("time", {}, clock(at)), el("span", { class: "what" }, visible(text)));
}

function few(texts, separator) {
  return texts.slice(0, MOST_LISTED).join(separator) + (texts.length > MOST_LISTED ? ` (and ${count(texts.length - MOST_LISTED)} more)` : "");
}
