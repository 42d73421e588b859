/** Who holds leases and claims, and whether the voters can vote. */
import { el, setText } from "../common/dom.js";
import { count } from "../format.js";
import { statusIcon } from "../status.js";
import { shown, visible } from "../text.js";
import { memberLink } from "./lines.js";
import { card, page, searchField } from "./parts.js";
import { Pager, showRows } from "./rows.js";

/** Leases send no events, so the page asks. */
const LOAD_MILLIS = 1000;
const ROWS = 10;

/** The member status whose icon stands for a voter's state, and what the state means. */
const STATES = {
  ready: ["alive", ""],
  starting: ["leaving", "(abstains for 5 s)"],
  unreachable: ["failed", ""],
  disagrees: ["failed", "(members name different voters)"],
  "clock-skew": ["suspect", "(renews leases, but grants none)"],
};

/** Makes the page; {element, title(), show(parts), hide()}. */
export function leasesView(app) {
  const view = { body: null, failure: "", active: false, reading: false, timer: undefined };
  const redraw = () => app.frames.mark("leases");
  const parts = skeleton(redraw);
  app.frames.watch(["leases"], () => draw(parts, view));

  async function load() {
    clearTimeout(view.timer);
    if (!view.active || view.reading) {
      return;
    }
    if (app.session.live && !document.hidden) {
      view.reading = true;
      try {
        Object.assign(view, { body: await app.api.get("/v1/leases"), failure: "" });
      } catch (problem) {
        view.failure = `The leases cannot be read: ${problem.message}`;
      }
      view.reading = false;
      redraw();
    }
    view.timer = setTimeout(load, LOAD_MILLIS);
  }

  app.session.listen(({ event }) => event === "loaded" && load());
  return {
    element: parts.element,
    title: () => "Leases",
    show: () => {
      view.active = true;
      redraw();
      load();
    },
    hide: () => (view.active = false),
  };
}

function skeleton(redraw) {
  const search = searchField("leases-search", "name or holder");
  const parts = {
    search,
    note: el("p", { class: "notice", id: "leases-note", role: "status" }),
    voters: el("tbody", { id: "voters" }),
    majority: el("span", { class: "end quiet" }),
    leases: holderList("held-leases", "Leases", "Never two holders. A majority of the voters decides.", redraw),
    claims: holderList("claims", "Claims", "One holder on each side of a network partition. All live members decide.", redraw),
  };
  search.addEventListener("input", () => {
    parts.leases.pager.reset();
    parts.claims.pager.reset();
    redraw();
  });
  parts.voterCard = card("voters-title", "Voters", parts.majority, table("voters-title", ["Member", "State"], parts.voters));
  parts.cards = el("div", { class: "column" }, parts.voterCard, parts.leases.element, parts.claims.element);
  const find = el("span", { class: "row end grow" }, el("label", { for: "leases-search" }, "Find"), search);
  parts.element = page("leases", "Leases and claims", find, parts.note, parts.cards);
  return parts;
}

function holderList(id, title, rule, redraw) {
  const rows = el("tbody", { id });
  const list = { rows, table: table(`${id}-title`, ["Name", "Holder", "Token", "Agreed"], rows), none: el("p", { class: "quiet" }), pager: new Pager(id, ROWS, redraw) };
  list.element = card(`${id}-title`, title, el("span", { class: "quiet small" }, rule), list.table, list.none, list.pager.element);
  return list;
}

function table(titleId, heads, body) {
  const cells = heads.map((name, i) => el("th", { scope: "col", class: i > 1 ? "number" : null }, name));
  return el("table", { class: "holders", "aria-labelledby": titleId }, el("thead", {}, el("tr", {}, cells)), body);
}

function draw(parts, { body, failure }) {
  const named = body !== null && body.voters.length > 0;
  const problem = body?.problem ? visible(`No lease can be granted: ${body.problem}.`) : "";
  const warning = visible(failure) || (named ? problem : "");
  setText(parts.note, warning || (body === null ? "Asking the voters …" : ""));
  parts.note.classList.toggle("warn", warning !== "");
  parts.cards.hidden = body === null;
  if (body === null) {
    return;
  }
  parts.voterCard.hidden = !named;
  setText(parts.majority, `A lease needs ${Math.floor(body.voters.length / 2) + 1} of ${body.voters.length}`);
  showRows(parts.voters, body.voters.map(voterRow));
  const wanted = parts.search.value.trim().toLowerCase();
  const unread = failure && "Unknown.";
  drawHolders(parts.leases, body.leases, wanted, unread || (named ? (problem ? "Unknown: too few voters can tell." : "No lease is held.") : problem));
  drawHolders(parts.claims, body.claims, wanted, unread || "No name is claimed.");
}

function drawHolders(list, holders, wanted, none) {
  const matching = holders.filter(({ name, member }) => name.toLowerCase().includes(wanted) || member.toLowerCase().includes(wanted));
  setText(list.none, holders.length === 0 ? none : "None matches.");
  list.none.hidden = matching.length > 0;
  list.table.hidden = matching.length === 0;
  list.pager.element.hidden = matching.length <= ROWS;
  showRows(list.rows, list.pager.part(matching, holders.length).map(holderRow));
}

function voterRow({ name, state }) {
  const [icon, meaning] = STATES[state] ?? ["suspect", ""];
  return el("tr", { "data-key": name }, el("th", { scope: "row" }, memberLink(name)), el("td", {}, statusIcon(icon), ` ${state} `, el("span", { class: "quiet small" }, meaning)));
}

function holderRow({ name, member, token, agreed }) {
  return el(
    "tr",
    { "data-key": name },
    el("th", { scope: "row" }, shown(name)),
    el("td", {}, memberLink(member)),
    el("td", { class: "number" }, el("code", {}, String(token))),
    el("td", { class: "number" }, count(agreed)),
  );
}
