/** Services on one side, their instances on the other, worst first and live. */
import { Catalog, HEALTH, countHealth, instanceMatcher, keyOf, serviceOf, summarize } from "../catalog.js";
import { el, setText } from "../common/dom.js";
import { count, counted } from "../format.js";
import { hashOf } from "../router.js";
import { statusIcon } from "../status.js";
import { cut, shown, visible } from "../text.js";
import { instanceRow } from "./instance.js";
import { card, page, searchField, seldom, statusCounts } from "./parts.js";
import { Pager, showRows } from "./rows.js";
import { ROWS } from "./table.js";

/** Most services that are listed. The filter finds the others. */
const MOST_SERVICES = 200;
/** The shortest time between two drawings while changes arrive. */
const DRAW_MILLIS = 250;
/** The shortest time between two readings of all instances. */
const LOAD_MILLIS = 2000;
const BEST_FIRST = [...HEALTH].reverse();

/** Makes the page; {element, title(), show(parts), hide()}. */
export function servicesView(app) {
  const view = { service: null, statuses: new Set(), test: () => true, open: new Set(), redraw: () => app.frames.mark("services") };
  const catalog = new Catalog(app.api, seldom(DRAW_MILLIS, view.redraw));
  const parts = skeleton(view);
  let ends = null;
  let showing = false;
  return {
    element: parts.element,
    title: () => (view.service === null ? "Services" : visible(cut(view.service, 60))),
    show: ([name]) => {
      view.service = name?.toLowerCase() ?? null;
      if (ends === null && name !== undefined) {
        // A link from another page must show its service, whatever was filtered earlier.
        parts.clearFilter();
      }
      parts.pager.reset();
      showing = true;
      ends ??= [app.frames.watch(["services"], () => draw(parts, view, catalog)), ...follow(app, catalog)];
      view.redraw();
    },
    hide: () => {
      showing = false;
      // Choosing another service hides and shows the page at once. That must not read everything again.
      queueMicrotask(() => {
        if (!showing) {
          ends?.forEach((end) => end());
          ends = null;
        }
      });
    },
  };
}

/* Keeps the catalog current until the returned functions are called. */
function follow(app, catalog) {
  const load = seldom(LOAD_MILLIS, () => catalog.load());
  return [
    app.session.listen((event) => event.event === "loaded" && load()),
    app.services.listen((news) => {
      if (news.kind === "service") {
        catalog.take(news.data);
        const { instance, previous_status: before } = news.data;
        if (before !== undefined && before !== instance.status) {
          app.announcer.say(`${instance.id} on ${instance.member} is ${instance.status}`);
        }
      } else if (news.kind !== "lost" || app.session.live) {
        // If only the stream is refused, each attempt at it still brings a reading, or the reason.
        load();
      }
    }),
  ];
}

function skeleton(view) {
  const filtered = () => {
    parts.pager.reset();
    view.redraw();
  };
  const input = searchField("services-filter", "name, address, tag, or error");
  input.addEventListener("input", () => {
    view.test = instanceMatcher(input.value);
    filtered();
  });
  const parts = {
    counts: statusCounts({ id: "service-counts", of: "instances", statuses: BEST_FIRST }, view.statuses, filtered),
    search: el("span", { class: "row end grow" }, el("label", { for: "services-filter" }, "Filter"), input),
    note: el("p", { class: "notice", id: "services-note", role: "status" }),
    welcome: welcome(),
    all: el("a", { class: "end", id: "services-all", href: "#/services" }, "all instances"),
    listTitle: el("span", {}),
    services: el("ul", { id: "services" }),
    more: el("p", { class: "quiet small" }),
    title: el("span", {}),
    instances: el("ul", { id: "instances" }),
    none: el("p", { class: "empty", id: "instances-none" }),
    pager: new Pager("instances", ROWS, view.redraw),
    clearFilter: () => {
      input.value = "";
      view.test = () => true;
      parts.counts.element.querySelectorAll("[aria-pressed=true]").forEach((button) => button.click());
    },
  };
  parts.lists = el(
    "div",
    { class: "two narrow-left" },
    card("service-list-title", parts.listTitle, null, parts.services, parts.more),
    card("instances-title", parts.title, parts.all, parts.instances, parts.none, parts.pager.element),
  );
  parts.element = page("services", "Services", [parts.counts.element, parts.search], parts.note, parts.welcome, parts.lists);
  return parts;
}

function welcome() {
  const definition = `{
  "service": {
    "name": "web",
    "port": 8080,
    "check": { "http": "http://localhost:8080/health", "interval": "5s" }
  }
}`;
  const element = card(
    "services-empty-title",
    "No member offers a service",
    null,
    el("p", {}, "Register a program with the agent on its machine. Every member then knows where it is, and whether it is healthy."),
    el("p", {}, "Save this as ", el("code", {}, "web.json"), ":"),
    el("pre", {}, definition),
    el("p", {}, "Then register it, and it appears here:"),
    el("pre", {}, "hearsay services register web.json"),
    el("p", { class: "quiet" }, "The same file works in the agent's configuration folder. Java programs use ", el("code", {}, "cluster.services()"), "."),
    el("p", { class: "quiet" }, "Missing a service? It disappears when its ", el("a", { href: "#/members" }, "member"), " leaves. A failed member's instances stay, as critical."),
  );
  element.id = "services-empty";
  return element;
}

function draw(parts, view, catalog) {
  const known = catalog.loaded && (catalog.problem === "" || catalog.instances.length > 0);
  const all = known ? catalog.instances : [];
  const problem = catalog.problem === "" ? "" : `Services cannot be read: ${visible(catalog.problem)}`;
  setText(parts.note, problem || "Reading services …");
  parts.note.classList.toggle("warn", problem !== "");
  parts.note.hidden = catalog.loaded && problem === "";
  parts.welcome.hidden = !known || all.length > 0;
  parts.lists.hidden = parts.search.hidden = parts.counts.element.hidden = all.length === 0;
  parts.counts.show(countHealth(all));
  const matching = all.filter((instance) => (view.statuses.size === 0 || view.statuses.has(instance.status)) && view.test(instance));
  drawServices(parts, view, all, matching);
  const chosen = (instance) => view.service === null || serviceOf(instance) === view.service;
  drawInstances(parts, view, matching.filter(chosen), all.filter(chosen).length);
}

/* A service keeps its full counts under a filter: one critical instance of fifty must not look like an outage. */
function drawServices(parts, view, all, matching) {
  const names = new Set(matching.map(serviceOf));
  const services = summarize(all).sort((a, b) => isDown(b) - isDown(a));
  const listed = services.filter((service) => names.has(service.name));
  setText(parts.listTitle, (listed.length < services.length ? `${count(listed.length)} of ` : "") + counted(services.length, "service"));
  showRows(parts.services, listed.slice(0, MOST_SERVICES).map((service) => serviceRow(service, service.name === view.service)));
  setText(parts.more, listed.length > MOST_SERVICES ? `Use the filter to find the other ${count(listed.length - MOST_SERVICES)}.` : "");
}

function isDown({ counts }) {
  return counts.get("passing") + counts.get("warning") === 0;
}

function serviceRow(service, current) {
  const { name, counts } = service;
  const figure = (status) =>
    el("span", { class: "number", title: status }, statusIcon(status), ` ${count(counts.get(status))}`, el("span", { class: "unseen" }, ` ${status} `));
  return el(
    "li",
    { "data-key": name },
    el(
      "a",
      { href: hashOf("services", name), "aria-current": current ? "true" : null },
      el("span", { class: "service-name" }, shown(name), " ", isDown(service) ? el("span", { class: "badge down" }, "down") : null),
      HEALTH.filter((status) => counts.get(status) > 0).map(figure),
    ),
  );
}

function drawInstances(parts, view, matching, total) {
  setText(parts.title, view.service === null ? "All instances" : `Instances of ${visible(cut(view.service, 80))}`);
  parts.all.hidden = view.service === null;
  const rows = parts.pager.part(matching, total).map((instance) => {
    const key = keyOf(instance);
    return instanceRow(instance, view.open.has(key), () => {
      if (!view.open.delete(key)) {
        view.open.add(key);
      }
      view.redraw();
    });
  });
  showRows(parts.instances, rows);
  parts.none.hidden = matching.length > 0 || (total === 0 && !parts.note.hidden);
  setText(
    parts.none,
    total === 0
      ? "No member offers this service. Instances disappear when their member leaves, and are critical while it is failed."
      : "No instance matches. Each word must be a status, or be in a name, an address, a tag, metadata (version=2), or a failing check.",
  );
}
