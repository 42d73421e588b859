/** Events in one line each, as lists show them. */
import { el } from "../common/dom.js";
import { count, moment } from "../format.js";
import { happened } from "../happened.js";
import { memberHash } from "../router.js";
import { statusIcon } from "../status.js";
import { statusOf } from "../store.js";
import { payloadText, shown } from "../text.js";

const GAPS = {
  slow: "this page did not read fast enough",
  resumed: "the connection was down for too long",
  busy: "the agent itself could not keep up",
  away: "the connection was down",
  unknown: "the agent has restarted, and does not know what happened before",
};

/** An event of the store as a list item. */
export function eventLine(event, now) {
  const at = event.data.at ?? new Date(event.arrived).toISOString();
  return el(
    "li",
    { class: `line ${event.kind}`, "data-kind": event.kind, "data-number": String(event.number) },
    el("time", { dateTime: at }, moment(at, now)),
    el("span", { class: "what" }, [sentence(event)].flat(Infinity)),
  );
}

/** A link to a member's page, with its name. */
export function memberLink(name, most) {
  return el("a", { href: memberHash(name) }, shown(name, most));
}

const SEARCH_TEXTS = new WeakMap();

/** What a text filter of events looks at: the words of the line, its kind, and the texts that the line cuts short. */
export function searchText(event) {
  if (!SEARCH_TEXTS.has(event)) {
    const { kind, member, name, payload, collection, key, value } = event.data;
    const line = el("span", {}, [sentence(event)].flat(Infinity)).textContent;
    SEARCH_TEXTS.set(event, [line, event.kind, kind, member?.name, name, payload, collection, key, value].join("\n").toLowerCase());
  }
  return SEARCH_TEXTS.get(event);
}

function sentence(event) {
  const news = event.data;
  switch (event.kind) {
    case "member":
      return [
        statusIcon(statusOf(news.member)),
        " ",
        memberLink(news.member.name),
        ` ${happened(news)}`,
        news.by === "" ? null : cause(news),
      ];
    case "user":
      return [badge("event"), shown(news.name), payload(news)];
    case "query":
      return [
        badge("query"),
        shown(news.name),
        payload(news),
        news.from === "" ? null : " from ",
        news.from === "" ? null : memberLink(news.from),
      ];
    case "state":
      return [badge(news.type), shown(news.collection), change(news)];
    case "gap": {
      const what = event.stream === "state" ? "changes of shared state" : "events";
      const lost = news.lost === undefined ? `Some ${what} are missing` : `${count(news.lost)} ${what} are missing`;
      return el("strong", {}, `${lost}: ${GAPS[news.reason] ?? news.reason}.`);
    }
    default:
      return [badge(event.kind)];
  }
}

/** Who accused the member, or the address that claims its name. */
function cause({ kind, by }) {
  const words = { suspected: " by ", failed: ", according to " }[kind];
  return words === undefined ? [" (", shown(by), ")"] : [words, memberLink(by)];
}

function badge(text) {
  return [el("span", { class: "badge" }, text), " "];
}

function payload(news) {
  return news.payload_base64 === "" ? null : [": ", shown(payloadText(news.payload, news.payload_base64), 160)];
}

function change(news) {
  const key = news.key_base64 === "" ? null : [" ", shown(payloadText(news.key, news.key_base64), 60)];
  if (news.deleted) {
    return [key, " deleted"];
  }
  if (news.type === "counter") {
    return ` = ${count(news.count ?? 0)}`;
  }
  if (news.type === "set") {
    return [key, " added"];
  }
  const value = news.value_base64 === undefined ? `${count(news.bytes)} bytes` : shown(payloadText(news.value, news.value_base64), 160);
  return [key, " = ", value];
}
