/** Members as a table: sorted, filtered, in pages of rows that are filled anew rather than made anew. */
import { el, setText } from "../common/dom.js";
import { duration } from "../format.js";
import { COLUMNS, address, sorted, tagsText } from "../order.js";
import { memberHash } from "../router.js";
import { DAMPED, statusIcon } from "../status.js";
import { ownName, roundTrip, statusOf } from "../store.js";
import { shown } from "../text.js";
import { Pager } from "./rows.js";

/** Rows of a page. */
export const ROWS = 25;

/* Enough for all tags of a member, which take at most 512 bytes. */
const TAG_CHARACTERS = 512;

const TITLES = { status: "Status", name: "Name", address: "Address", rtt: "Round trip", tags: "Tags" };
const HELP = { rtt: "From this agent, estimated from coordinates" };

/** The table. show(members) fills it; onHover(name or null) is called when a row is pointed at. */
export class MemberTable {
  #app;
  /* Whoever failed or is suspected comes first: that is what one looks for. */
  #sort = { column: "status", down: false };
  #pager;
  #rows = [];
  #onHover;

  constructor(app, onHover) {
    this.#app = app;
    this.#onHover = onHover;
    this.heads = new Map(COLUMNS.map((column) => [column, this.#head(column)]));
    this.body = el("tbody", {});
    this.#pager = new Pager("members", ROWS, () => app.frames.mark("table"));
    this.empty = el("div", { class: "empty", hidden: true });
    this.element = el(
      "div",
      { class: "member-table" },
      el(
        "div",
        { class: "scroll", tabIndex: 0, role: "region", "aria-label": "Table of members" },
        el("table", { id: "members-table" }, el("thead", {}, el("tr", {}, [...this.heads.values()])), this.body),
        this.empty,
      ),
      this.#pager.element,
    );
    this.#showSort();
  }

  /** Fills the table with those members, of so many in all; hint is what to say if there are none. */
  show(members, total, hint) {
    const own = ownName(this.#app.state);
    this.#fill(this.#pager.part(sorted(this.#app.state, members, this.#sort.column, this.#sort.down, own), total), own);
    this.#pager.element.hidden = total === 0;
    this.empty.hidden = members.length > 0;
    if (members.length === 0) {
      this.empty.replaceChildren(hint);
    }
  }

  #fill(shownNow, own) {
    while (this.#rows.length < shownNow.length) {
      this.#rows.push(this.#row());
    }
    this.#rows.forEach((row, i) => {
      if (i < shownNow.length) {
        this.#update(row, shownNow[i], own);
        if (row.element.parentNode === null) {
          this.body.append(row.element);
        }
      } else {
        row.element.remove();
      }
    });
  }

  #row() {
    const cells = Object.fromEntries(COLUMNS.map((column) => [column, el(column === "name" ? "th" : "td", { class: `of-${column}` })]));
    cells.name.setAttribute("scope", "row");
    const link = el("a", {});
    const here = el("span", { class: "here", hidden: true }, "this agent");
    cells.name.append(link, here);
    const row = {
      element: el(
        "tr",
        {},
        COLUMNS.map((column) => cells[column]),
      ),
      cells,
      link,
      here,
      member: null,
      rtt: null,
      own: null,
    };
    row.element.addEventListener("pointerenter", () => this.#onHover(row.member.name));
    row.element.addEventListener("pointerleave", () => this.#onHover(null));
    return row;
  }

  /* Writes only what differs from what is there: a thousand events a second touch few cells. */
  #update(row, member, own) {
    const before = row.member;
    const rtt = member.name === own ? "" : roundTrip(this.#app.state, own, member.name);
    const rttText = rtt === "" ? "" : duration(rtt);
    if (before?.name !== member.name) {
      row.element.dataset.name = member.name;
      row.link.href = memberHash(member.name);
      row.link.replaceChildren(shown(member.name, 48));
    }
    if (before?.name !== member.name || row.own !== own) {
      row.here.hidden = member.name !== own;
      row.own = own;
    }
    const status = statusOf(member);
    if (row.element.dataset.status !== status) {
      row.element.dataset.status = status;
      row.cells.status.title = member.damped ? DAMPED : "";
      row.cells.status.replaceChildren(statusIcon(status), ` ${status}`);
    }
    if (before !== member) {
      setText(row.cells.address, address(member));
      if (before === null || tagsText(before) !== tagsText(member)) {
        row.cells.tags.replaceChildren(tagsText(member) === "" ? "" : shown(tagsText(member), TAG_CHARACTERS));
      }
    }
    setText(row.cells.rtt, rttText);
    row.member = member;
  }

  #head(column) {
    const button = el(
      "button",
      { type: "button", class: "plain sort", title: HELP[column], "data-sort": column, onclick: () => this.#sortBy(column) },
      TITLES[column],
    );
    return el("th", { scope: "col", class: `of-${column}`, "aria-sort": "none" }, button);
  }

  #sortBy(column) {
    this.#sort = { column, down: this.#sort.column === column && !this.#sort.down };
    this.#pager.reset();
    this.#showSort();
    this.#app.frames.mark("table");
  }

  #showSort() {
    for (const [column, head] of this.heads) {
      head.setAttribute("aria-sort", column !== this.#sort.column ? "none" : this.#sort.down ? "descending" : "ascending");
    }
  }
}
