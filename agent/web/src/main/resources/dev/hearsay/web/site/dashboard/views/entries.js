/** The entries of one collection of shared state: in pages, live, with a form that writes. */
import { el, setText } from "../common/dom.js";
import { count, counted, moment } from "../format.js";
import { WORDS, collectionPath, currentValue, deleteOf, entriesOf, entriesPath, writeOf } from "../shapes.js";
import { confirm } from "../dialog.js";
import { ownName } from "../store.js";
import { cut, payloadText, shown, visible, visibleBlock, LONG } from "../text.js";
import { formProblem } from "./form.js";
import { seldom } from "./parts.js";
import { writeForm } from "./write.js";

/** The shortest time between two readings of the entries while changes come. */
const READ_MILLIS = 300;
/** How long an entry that has changed is marked. */
const FRESH_MILLIS = 1500;
/** After how long a failed reading is tried again. */
const RETRY_MILLIS = 3000;
/** The collections that Hearsay keeps for itself. A value in another format would break their readers. */
const INTERNAL = "hearsay.";
/** A register that has no value. */
const EMPTY_REGISTER = { size: 0, next: null, context: "none", entries: [] };

/** The card. open({type, name}) shows a collection, open(null) none. */
export class EntriesCard {
  #app;
  #at = null;
  #cursors = [""];
  #prefix = "";
  #rows = new Map();
  #next = null;
  #reads = 0;
  #context;

  constructor(app) {
    this.#app = app;
    this.title = el("h2", { id: "entries-title" }, "Entries");
    this.note = el("p", { class: "quiet", id: "entries-note", role: "status" });
    this.problem = el("p", { id: "entries-problem", role: "status" });
    this.prefix = el("input", {
      type: "search",
      id: "entries-prefix",
      placeholder: "key prefix",
      autocomplete: "off",
      spellcheck: false,
    });
    this.prefixRow = el("div", { class: "row" }, el("label", { for: "entries-prefix" }, "Prefix"), this.prefix);
    this.head = el("tr", {});
    this.body = el("tbody", { id: "entries" });
    this.empty = el("p", { class: "empty", id: "entries-empty" });
    this.before = el("button", { type: "button", id: "entries-before", onclick: () => this.#turn(-1) }, "Previous");
    this.after = el("button", { type: "button", id: "entries-after", onclick: () => this.#turn(1) }, "Next");
    this.clear = el("button", { type: "button", id: "entries-clear", class: "danger writes", onclick: () => this.#clear() });
    this.writing = el("div", { id: "entries-form", class: "writes" });
    this.content = el(
      "div",
      { id: "entries-content" },
      el(
        "div",
        { class: "scroll", tabIndex: 0, role: "region", "aria-label": "Table of entries" },
        el("table", { class: "entries" }, el("thead", {}, this.head), this.body),
      ),
      this.empty,
      el("div", { class: "row pager" }, this.clear, this.before, this.after),
      this.problem,
      this.writing,
    );
    this.element = el(
      "section",
      { class: "card", id: "entries-card", "aria-labelledby": "entries-title" },
      this.title,
      this.prefixRow,
      this.note,
      this.content,
    );
    this.prefix.addEventListener("input", () => {
      this.#prefix = this.prefix.value;
      this.#cursors = [""];
      this.reload();
    });
    this.#blank();
  }

  /** Shows a collection; null: none. */
  open(at) {
    this.#reads++;
    this.#at = at;
    this.#cursors = [""];
    this.#prefix = "";
    this.prefix.value = "";
    this.#rows = new Map();
    this.body.replaceChildren();
    this.#blank();
    if (at !== null) {
      this.#shape();
      this.#read();
    }
  }

  /** A change of shared state, as the stream tells it. */
  changed(news) {
    if (this.#at !== null && news.type === this.#at.type && news.collection === this.#at.name) {
      this.reload();
    }
  }

  /** How far the agent is in fetching everything from another. */
  progress(news) {
    if (news.complete) {
      this.reload();
    } else {
      setText(this.note, `The agent is fetching: ${count(news.entries)} of ${count(news.total)} entries.`);
    }
  }

  /** Reads the page anew, soon. */
  reload() {
    this.#ask();
  }

  #ask = seldom(READ_MILLIS, () => this.#at !== null && this.#read());

  async #read() {
    const mine = ++this.#reads;
    const { type, name } = this.#at;
    try {
      const answer = await this.#app.api.get(entriesPath(type, name, this.#prefix, this.#cursors.at(-1)));
      if (mine === this.#reads) {
        this.#show(type, entriesOf(type, answer));
      }
    } catch (e) {
      if (mine !== this.#reads) {
        return;
      }
      if (type === "register" && e.code === "not_found") {
        this.#show(type, EMPTY_REGISTER);
      } else {
        this.#fail(e);
        setTimeout(() => mine === this.#reads && e.status !== 403 && this.reload(), RETRY_MILLIS);
      }
    }
  }

  #fail(problem) {
    this.#rows = new Map();
    this.body.replaceChildren();
    this.#known(false, `The entries cannot be read: ${visible(problem.message)}.`);
    this.note.classList.add("problem");
  }

  /* Until a reading has succeeded there is only the note: an empty table would say that nothing is there. */
  #known(known, note) {
    this.content.hidden = !known;
    this.note.classList.remove("problem");
    setText(this.note, note);
  }

  #blank() {
    setText(this.title, "Entries");
    this.prefixRow.hidden = true;
    this.#known(false, "Choose a collection, or open one by name. The first write creates it.");
    setText(this.problem, "");
  }

  #shape() {
    const { type, name } = this.#at;
    const words = WORDS[type];
    this.title.replaceChildren(`${type} `, shown(name, 60));
    this.prefixRow.hidden = words.key === "" || type === "counter";
    this.#known(false, "Reading the entries …");
    this.head.replaceChildren(
      ...[words.key, words.value].filter((word) => word !== "").map((word) => el("th", { scope: "col" }, word)),
      el("th", { scope: "col", class: "expiry" }, "Expires"),
      el("th", { scope: "col", class: "actions" }, el("span", { class: "unseen" }, "Actions")),
    );
    this.form = null;
  }

  /* Only once there are entries: whether facts can be written depends on the agent's name, which may come later. */
  #offerForm() {
    const { type, name } = this.#at;
    if (this.form === null) {
      const writable = type === "fact" ? name === ownName(this.#app.state) : !name.startsWith(INTERNAL);
      const why = type === "fact" ? "Only that member can change its values." : `Hearsay keeps this ${type} for itself, so the page does not change it.`;
      this.form = writable ? writeForm(type, (given, edited) => this.#write(given, edited)) : null;
      this.writing.replaceChildren(this.form?.element ?? el("p", { class: "quiet" }, why));
    }
  }

  #show(type, page) {
    if (page.entries.length === 0 && this.#cursors.length > 1) {
      this.#turn(-1);
      return;
    }
    this.#offerForm();
    setText(this.clear, `Delete the ${type}`);
    this.clear.hidden = this.form === null || !["map", "set"].includes(type) || page.size === 0;
    this.#next = page.next;
    this.#context = page.context;
    const number = this.#cursors.length;
    const shownNow = `${counted(page.entries.length, "entry", "entries")}`;
    this.#known(
      true,
      page.size === null || page.size === page.entries.length
        ? shownNow
        : `Page ${number}: ${shownNow} of ${count(page.size)}${this.#prefix === "" ? "" : " in all"}`,
    );
    this.empty.hidden = page.entries.length > 0;
    setText(this.empty, this.#prefix === "" ? "Nothing here." : "Nothing has this prefix.");
    this.body.parentElement.classList.toggle("expiring", page.entries.some((entry) => entry.ttl !== undefined));
    this.before.disabled = number === 1;
    this.after.disabled = page.next === null;
    const rows = new Map();
    for (const entry of page.entries) {
      const known = this.#rows.get(entry.id);
      rows.set(entry.id, known ?? this.#row(type, entry));
      this.#fill(rows.get(entry.id), type, entry, known === undefined && this.#rows.size > 0);
    }
    for (const [id, row] of this.#rows) {
      if (!rows.has(id)) {
        row.element.remove();
      }
    }
    let place = this.body.firstChild;
    for (const row of rows.values()) {
      if (row.element === place) {
        place = place.nextSibling;
      } else {
        this.body.insertBefore(row.element, place);
      }
    }
    this.#rows = rows;
  }

  #row(type, entry) {
    const value = el("td", { class: "value" });
    const row = { element: null, value, expiry: el("td", { class: "expiry" }), entry: null };
    const key =
      WORDS[type].key === "" ? null : el("th", { scope: "row", class: "key" }, shown(payloadText(entry.key, entry.keyBase64), 80));
    const editable = WORDS[type].value !== "" && type !== "counter";
    const onEdit = () => this.form.edit({ ...row.entry, context: this.#context });
    const edit = editable ? el("button", { type: "button", class: "plain writes", "data-action": "edit", onclick: onEdit }, "Edit") : null;
    const onDelete = () => this.#delete(row.entry);
    const remove = el("button", { type: "button", class: "plain danger writes", "data-action": "delete", onclick: onDelete }, "Delete");
    row.changes = el("span", {}, edit, remove);
    const whole = el(
      "button",
      { type: "button", class: "plain", "data-action": "whole", hidden: true, onclick: () => this.#whole(row) },
      "Show all",
    );
    row.whole = whole;
    row.element = el(
      "tr",
      { "data-key": entry.key ?? entry.keyBase64 ?? "" },
      key,
      WORDS[type].value === "" ? null : value,
      row.expiry,
      el("td", { class: "actions" }, whole, row.changes),
    );
    return row;
  }

  #fill(row, type, entry, fresh) {
    const before = row.entry;
    row.entry = entry;
    row.changes.hidden = this.form === null;
    const now = Date.now();
    setText(row.expiry, entry.ttl === undefined ? "never" : moment(new Date(now + entry.ttl * 1000).toISOString(), now));
    if (type === "counter") {
      this.form.follow(entry);
      setText(row.value, count(entry.count));
    } else if (type !== "set" && (before === null || before.valueBase64 !== entry.valueBase64)) {
      const text = payloadText(entry.value, entry.valueBase64);
      row.value.replaceChildren(shown(text, 160));
      row.whole.hidden = visible(text).length <= 160;
    }
    const changed = before !== null && (before.valueBase64 !== entry.valueBase64 || before.count !== entry.count);
    if (fresh || changed) {
      row.element.classList.add("fresh");
      setTimeout(() => row.element.classList.remove("fresh"), FRESH_MILLIS);
    }
  }

  /* The whole value below the row's short one, as long as the reader wants it. */
  #whole(row) {
    const text = payloadText(row.entry.value, row.entry.valueBase64);
    row.value.replaceChildren(el("pre", { class: "whole", tabIndex: 0 }, cut(visibleBlock(text), 16 * LONG)));
    row.whole.hidden = true;
  }

  /* An edit replaces only what the reader has seen. A register ensures that itself, by its context. */
  async #write(given, edited) {
    const { type, name } = this.#at;
    if (edited !== null && type !== "register") {
      const now = await currentValue(this.#app.api, type, name, edited);
      if (now !== edited.valueBase64) {
        throw new Error(now === undefined ? "Not written: the key is gone" : "Not written: the value has changed meanwhile. Choose Edit again");
      }
    }
    formProblem(this.element, this.problem, null);
    const [method, path, body] = writeOf(type, name, { ...given, context: edited?.context ?? this.#context });
    const answer = await this.#app.api.send(method, path, body);
    this.reload();
    return answer;
  }

  #delete(entry) {
    const { type, name } = this.#at;
    if (WORDS[type].key === "") {
      this.#clear();
    } else {
      const key = visible(cut(payloadText(entry.key, entry.keyBase64), 80));
      this.#deleteIfSure(key, `it from the ${type} '${visible(cut(name, 80))}'`, () => deleteOf(type, name, entry));
    }
  }

  #clear() {
    const { type, name } = this.#at;
    const what = WORDS[type].key === "" ? "its value" : "all of its entries, also those that the page does not show,";
    this.#deleteIfSure(`the ${type} '${visible(cut(name, 80))}'`, what, () => ["DELETE", collectionPath(type, name)]);
  }

  async #deleteIfSure(subject, what, request) {
    if (!(await confirm(`Delete ${subject}?`, [`This deletes ${what} on all members, and cannot be undone.`], "Delete"))) {
      return;
    }
    this.form?.forgetResult();
    try {
      await this.#app.api.send(...request());
      formProblem(this.element, this.problem, null);
      setText(this.problem, `Deleted ${subject}.`);
    } catch (e) {
      formProblem(this.element, this.problem, e);
    }
    this.reload();
  }

  #turn(pages) {
    if (pages > 0 && this.#next !== null) {
      this.#cursors.push(this.#next);
    } else if (pages < 0 && this.#cursors.length > 1) {
      this.#cursors.pop();
    }
    this.reload();
  }
}
