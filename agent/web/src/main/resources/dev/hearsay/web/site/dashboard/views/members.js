/** The first page: who is there, as a picture and as a table, and what happened last. */
import { el } from "../common/dom.js";
import { matcher } from "../order.js";
import { countStatuses, isListed, statusOf } from "../store.js";
import { doctorCard } from "./doctor.js";
import { eventLine } from "./lines.js";
import { MemberMap } from "./map.js";
import { card, page, searchField, statusCounts } from "./parts.js";
import { MemberTable } from "./table.js";

/** Most changes beside the picture. */
const LATEST = 6;
/** The kinds of events that are such changes. */
const MEMBERS = new Set(["member"]);

/** Makes the page; {element, show(), hide()}. */
export function membersView(app) {
  const { state, frames } = app;
  const filter = { text: "", statuses: new Set(), test: () => true };
  const changed = () => frames.mark("filter");
  const map = new MemberMap(app, () => (filtered(filter) ? (member) => passes(filter, member) : null));
  const table = new MemberTable(app, (name) => map.mark(name));
  const statuses = ["alive", "suspect", "damped", "failed", "leaving", "left"];
  const counts = statusCounts({ id: "counts", of: "members", statuses }, filter.statuses, changed);
  const input = searchField("members-filter", "name, address, or tag=value");
  input.addEventListener("input", () => {
    filter.test = matcher(input.value);
    filter.text = input.value.trim();
    changed();
  });
  const latest = el("ol", { class: "latest", id: "latest" });
  const all = el("a", { class: "end", href: "#/events" }, "all events");
  const search = el("span", { class: "row end grow" }, el("label", { for: "members-filter" }, "Filter"), input);
  const element = page(
    "members",
    "Members",
    counts.element,
    el(
      "div",
      { class: "two" },
      map.element,
      el("div", { class: "column" }, card("latest-title", "Latest changes", all, latest), doctorCard(app.api), card("table-title", "List", search, table.element)),
    ),
  );
  const draw = (topics) => {
    if (TABLE_TOPICS.some((topic) => topics.has(topic))) {
      const members = [...state.members.values()].filter((member) => passes(filter, member));
      table.show(members, state.members.size, emptyHint(app, filter));
      counts.show(countStatuses(state.members));
      counts.element.hidden = state.agent === null;
    }
    if (topics.has("events") || topics.has("shown")) {
      showLatest(latest, state);
    }
    map.draw(topics);
  };
  let ends = [];
  return {
    element,
    title: () => "Members",
    show: () => {
      ends = [frames.watch(TOPICS, draw), map.watchPackets()];
      frames.mark("shown");
    },
    hide: () => ends.splice(0).forEach((end) => end()),
  };
}

const TOPICS = [
  "members",
  "suspicions",
  "coordinates",
  "agent",
  "events",
  "filter",
  "table",
  "picture",
  "moving",
  "summary",
  "connection",
  "shown",
];
const TABLE_TOPICS = ["members", "coordinates", "agent", "filter", "table", "shown"];

function filtered(filter) {
  return filter.text !== "" || filter.statuses.size > 0;
}

function passes(filter, member) {
  return (filter.statuses.size === 0 || filter.statuses.has(statusOf(member))) && filter.test(member);
}

function emptyHint(app, filter) {
  if (filtered(filter) && app.state.agent !== null) {
    return el("p", {}, "No member matches. Words are matched against statuses, names, addresses and tags; zone=a matches only the tag zone.");
  }
  return el("p", {}, app.session.live ? "This agent knows no members." : "Nothing is known yet.");
}

function showLatest(list, state) {
  const news = [];
  for (let i = state.events.length - 1; i >= 0 && news.length < LATEST; i--) {
    if (isListed(state.events[i], MEMBERS)) {
      news.push(state.events[i]);
    }
  }
  const lines = news.map((event) => eventLine(event, Date.now()));
  list.replaceChildren(
    ...(lines.length > 0 ? lines : [el("li", { class: "empty" }, el("p", {}, state.pastKnown ? "No member has changed lately." : "Nothing is known yet."))]),
  );
}
