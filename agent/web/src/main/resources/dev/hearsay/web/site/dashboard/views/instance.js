/** One instance of a service in a list: where it is, why it fails, and on demand all its checks. */
import { failing, keyOf, serviceOf } from "../catalog.js";
import { el } from "../common/dom.js";
import { count } from "../format.js";
import { address } from "../order.js";
import { hashOf } from "../router.js";
import { statusIcon } from "../status.js";
import { shown, visible } from "../text.js";
import { memberLink } from "./lines.js";

/** The row. toggle() is called when the reader opens or closes its details. */
export function instanceRow(instance, open, toggle) {
  const label = `Details of ${visible(instance.id)} on ${visible(instance.member)}`;
  const checks = open ? instance.checks : failing(instance);
  return el(
    "li",
    { class: "instance", "data-key": keyOf(instance), "data-id": instance.id, "data-status": instance.status },
    el(
      "div",
      { class: "instance-head" },
      health(instance.status),
      el("span", { class: "instance-name" }, instanceLink(instance)),
      el("span", { class: "instance-member" }, el("span", { class: "quiet" }, "on "), memberLink(instance.member, 40)),
      el("code", {}, shown(instance.port === 0 ? instance.address : address(instance), 80)),
      el("button", { type: "button", class: "plain", "aria-expanded": String(open), "aria-label": label, onclick: toggle }, "Details"),
    ),
    checks.length === 0 ? null : el("ul", { class: "instance-checks", "aria-label": "Checks" }, checks.map(checkLine)),
    open ? details(instance) : null,
  );
}

/** A link to its service, and its id if that differs. */
export function instanceLink(instance) {
  const link = el("a", { href: hashOf("services", serviceOf(instance)) }, shown(instance.service));
  return instance.id === instance.service ? [link] : [link, el("span", { class: "quiet" }, " / "), shown(instance.id)];
}

/** A status as a shape and a word. */
export function health(status) {
  return el("span", { class: `health ${status}` }, statusIcon(status), ` ${status}`);
}

function checkLine(check) {
  const about = [check.status, check.type, check.of_member ? "whole member" : ""].filter((part) => part !== "");
  const output = check.output.trim().split(/\r?\n/).map(visible).join("\n");
  const silent = check.status !== "passing" && output === "" && check.notes === "";
  return el(
    "li",
    { class: check.status },
    el("strong", { title: visible(check.id) }, shown(check.name, 120)),
    el("span", { class: "quiet" }, ` · ${visible(about.join(" · "))}`),
    output === "" ? null : el("pre", {}, output),
    check.notes === "" ? null : el("p", {}, shown(check.notes, 512)),
    silent ? el("p", {}, "The check gave no reason.") : null,
  );
}

function details(instance) {
  const chips = (texts) =>
    texts.length === 0 ? "none" : el("ul", { class: "tags" }, texts.map((text) => el("li", { class: "tag" }, shown(text, 300))));
  const rows = [
    ["Tags", chips(instance.tags)],
    ["Metadata", chips(Object.entries(instance.meta).map(([key, value]) => `${key} = ${value}`))],
    ["Weight", count(instance.weight)],
  ];
  return el("dl", { class: "facts" }, rows.flatMap(([term, value]) => [el("dt", {}, term), el("dd", {}, value)]));
}
