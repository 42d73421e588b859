/** The task board of AI assistants: who does what, what is ready, and what is blocked. */
import { query } from "../api.js";
import { el, setText } from "../common/dom.js";
import { count, counted } from "../format.js";
import { cut, shown, visible } from "../text.js";
import { memberLink } from "./lines.js";
import { card, page, searchField, writes } from "./parts.js";
import { showRows } from "./rows.js";
import { addForm, taskButtons } from "./task-forms.js";
import { messagesCard, notesCard, opener, textBlock } from "./task-texts.js";

/** Claims are in none of the agent's streams, so the page asks this often while it is shown. */
const REFRESH_MILLIS = 1000;
const LIMIT = 50;
const TITLE_LETTERS = 140;
const STAGES = [
  { name: "working", title: "Working", none: "Nobody holds a task." },
  { name: "ready", title: "Ready", none: "Nothing waits for an assistant." },
  { name: "blocked", title: "Blocked", none: "Nothing waits for another task." },
  { name: "done", title: "Done", none: "Nothing yet." },
  { name: "failed", title: "Failed", none: "No task has failed." },
  { name: "cancelled", title: "Cancelled", none: "No task is cancelled." },
];
const EVENTS = { claimed: "Claimed", given_back: "Given back", taken_back: "Taken back", failed: "Marked failed", cancelled: "Cancelled", done: "Done", reopened: "Reopened", priority: "Priority set" };

/** Makes the page; {element, title(), show(), hide()}. */
export function tasksView(app) {
  const load = () => read(view);
  const view = { api: app.api, load, board: null, messages: [], notes: [], search: "", problem: "", open: new Set(), timer: null, reading: false, redraw: () => app.frames.mark("tasks") };
  const parts = skeleton(view);
  app.frames.watch(["tasks"], () => draw(parts, view));
  return {
    element: parts.element,
    title: () => "Tasks",
    show: () => {
      view.timer = setInterval(() => app.session.live && !document.hidden && load(), REFRESH_MILLIS);
      view.redraw();
      load();
    },
    hide: () => clearInterval(view.timer),
  };
}

async function read(view) {
  if (view.reading) {
    return;
  }
  view.reading = true;
  try {
    const routes = [`/v1/tasks${query([["limit", LIMIT], ["search", view.search]])}`, "/v1/board/messages", "/v1/board/notes"];
    const [board, { messages }, { notes }] = await Promise.all(routes.map((route) => view.api.get(route)));
    Object.assign(view, { board, messages, notes });
    view.problem = "";
  } catch (problem) {
    view.problem = problem.status === 401 ? "" : `The board cannot be read: ${problem.message}`;
  }
  view.reading = false;
  view.redraw();
}

function skeleton(view) {
  const parts = { note: el("p", { class: "notice", id: "tasks-note", role: "status" }), assistants: el("ul", { id: "assistants" }), stages: new Map() };
  const columns = STAGES.map(({ name, title }) => {
    const stage = { total: el("strong", { class: "end quiet" }), list: el("ul", { id: `tasks-${name}`, class: `tasks ${name}` }), more: el("p", { class: "quiet small" }) };
    parts.stages.set(name, stage);
    return card(`tasks-${name}-title`, title, stage.total, stage.list, stage.more);
  });
  const search = searchField("tasks-search", "Search tasks");
  search.setAttribute("aria-label", "Search tasks");
  search.addEventListener("input", () => {
    view.search = search.value.trim();
    view.load();
  });
  parts.texts = [messagesCard(view), notesCard(view)];
  parts.board = el(
    "div",
    { class: "column" },
    el("div", { class: "two wide-left" }, card("assistants-title", "Assistants", null, parts.assistants), writes(card("task-add-title", "Add a task", null, addForm(view)))),
    search,
    el("div", { class: "stages" }, columns),
    el("div", { class: "two" }, parts.texts.map((one) => one.element)),
  );
  parts.element = page("tasks", "Tasks", null, parts.note, parts.board);
  return parts;
}

function draw(parts, view) {
  const { board } = view;
  const unreadable = board?.unreadable > 0 ? [`${counted(board.unreadable, "task")} cannot be shown by this release of Hearsay.`] : [];
  const warning = view.problem || [...unreadable, ...(board?.warnings ?? [])].join(" ");
  setText(parts.note, visible(warning) || (board === null ? "Reading the board …" : ""));
  parts.note.classList.toggle("warn", warning !== "");
  parts.board.hidden = board === null;
  if (board === null) {
    return;
  }
  const nobody = el("li", { class: "quiet", "data-key": "" }, "None is here. An assistant joins through ", el("code", {}, "hearsay mcp"), ", or through an agent with ", el("code", { class: "flag" }, "-mcp=on"), ".");
  showRows(parts.assistants, board.assistants.length > 0 ? board.assistants.map((one) => assistantRow(one, board, view.search !== "")) : view.problem === "" ? [nobody] : []);
  parts.texts.forEach((one) => one.draw());
  for (const { name, none } of STAGES) {
    const { total, tasks } = board[name];
    const stage = parts.stages.get(name);
    setText(stage.total, count(total));
    showRows(stage.list, tasks.map((task) => taskRow(task, view)));
    const empty = view.problem !== "" ? "Unknown." : view.search === "" ? none : "None matches.";
    setText(stage.more, total === 0 ? empty : total > tasks.length ? `and ${count(total - tasks.length)} more` : "");
  }
}

function assistantRow({ name, client, doing }, board, searching) {
  const tasks = board.working.tasks.filter((task) => task.holder === name).map((task) => task.id);
  const paths = board.paths.filter((path) => path.holder === name).map((path) => path.path);
  const held = [...tasks, ...paths];
  const tags = held.slice(0, LIMIT).map((text) => el("code", { class: "tag" }, shown(text)));
  return el(
    "li",
    { "data-key": name },
    el("div", { class: "row" }, memberLink(name), client === "" ? null : el("span", { class: "quiet" }, shown(client)), doing === "" ? null : shown(doing, TITLE_LETTERS)),
    el("div", { class: "tags" }, held.length === 0 ? el("span", { class: "quiet" }, searching ? "holds nothing that matches" : "holds nothing") : tags, held.length > LIMIT ? `and ${count(held.length - LIMIT)} more` : null),
  );
}

function taskRow(task, view) {
  const last = task.history.findLast((step) => step.event !== "priority");
  const abandoned = task.stage === "ready" && last?.event === "claimed";
  const priority = task.priority === "normal" ? null : el("strong", {}, `${task.priority} `);
  return el(
    "li",
    { "data-key": task.id },
    opener(task.id, view, shown(cut(task.title.trim().split(/\r?\n/)[0], TITLE_LETTERS), TITLE_LETTERS)),
    el("p", { class: "quiet small" }, el("code", {}, task.id), " ", priority, ...summary(task, last)),
    view.open.has(task.id) ? [...details(task), taskButtons(task, abandoned, view)] : null,
  );
}

function summary({ stage, holder, results, waits_for: waitsFor }, last) {
  if (results.length > 1) {
    return [el("strong", { class: "twice" }, `done ${results.length} times, in a network partition`)];
  }
  if (results.length === 1) {
    return ["by ", shown(results[0].by)];
  }
  if (holder !== "") {
    return ["held by ", shown(holder)];
  }
  if (stage === "blocked") {
    return ["after ", shown(waitsFor.join(", "))];
  }
  if (last === undefined) {
    return [];
  }
  const event = last.event === "claimed" ? "abandoned" : EVENTS[last.event].toLowerCase();
  return [`${event} by `, shown(last.by), ...(last.text === "" ? [] : [": ", shown(last.text, TITLE_LETTERS)])];
}

function details({ title, by, after, history, results }) {
  return [
    ...textBlock(`Added by ${by}${after.length > 0 ? `, after ${after.join(", ")}` : ""}`, title),
    ...history.flatMap((step) => textBlock(`${EVENTS[step.event]} by ${step.by}${step.worktree && ` in ${step.worktree}`}`, step.text)),
    ...results.flatMap((result) => textBlock(`Result of ${result.by}; ${counted(result.agreed, "member")} agreed`, result.text)),
  ];
}
