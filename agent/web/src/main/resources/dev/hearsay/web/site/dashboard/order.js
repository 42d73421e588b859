/** How members are found and sorted. Pure. */
import { hostPort } from "./format.js";
import { STATUSES, roundTrip, statusOf } from "./store.js";

/** Most texts whose keys are remembered; then all are forgotten. */
const MOST_KEYS = 50_000;
const KEYS = new Map();

/** Compares texts as people do: numbers in them by their value, so "node-9" before "node-10"; capitals beside small letters. */
export function byName(a, b) {
  return byKeys(textKeys(a), textKeys(b));
}

/** The columns by which members can be sorted. */
export const COLUMNS = ["status", "name", "address", "rtt", "tags"];

/**
 * A test for members by what the reader has typed: words, all of which must be its status, or be found in name, address, or a tag as key=value;
 * a word with "=" is looked for in tags alone: its key must be the tag's, and its value begin so. Case does not matter.
 *
 * @param contains looks for a word in something other than a member
 */
export function matcher(text, contains = has) {
  const words = text
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== "");
  return (item) => words.every((word) => contains(item, word));
}

/** Members in the order of a column; equal ones by name. */
export function sorted(state, members, column, down, own) {
  const keysOf = {
    status: (member) => [rank(statusOf(member))],
    name: (member) => textKeys(member.name),
    address: (member) => textKeys(address(member)),
    // Who has none comes last, whichever way.
    rtt: (member) => [known(roundTrip(state, own, member.name), down)],
    tags: (member) => textKeys(tagsText(member)),
  }[column];
  const sign = down ? -1 : 1;
  return members
    .map((member) => ({ member, keys: keysOf(member), name: textKeys(member.name) }))
    .sort((a, b) => sign * byKeys(a.keys, b.keys) || byKeys(a.name, b.name))
    .map((row) => row.member);
}

/** Its address and port. */
export function address(member) {
  return hostPort(member.address, member.port);
}

/** All tags as key=value, by key. */
export function tagsText(member) {
  return Object.keys(member.tags)
    .sort(byName)
    .map((key) => `${key}=${member.tags[key]}`)
    .join(" ");
}

function has(member, word) {
  const at = word.indexOf("=");
  if (at > 0) {
    const key = word.slice(0, at);
    const value = word.slice(at + 1);
    return Object.entries(member.tags).some(([tag, text]) => tag.toLowerCase() === key && text.toLowerCase().startsWith(value));
  }
  return (
    statusOf(member) === word ||
    member.name.toLowerCase().includes(word) ||
    address(member).includes(word) ||
    Object.entries(member.tags).some(([tag, text]) => `${tag}=${text}`.toLowerCase().includes(word))
  );
}

/* By the first key, then by the second if there is one. */
function byKeys(a, b) {
  return a[0] < b[0] ? -1 : a[0] > b[0] ? 1 : a[1] < b[1] ? -1 : a[1] > b[1] ? 1 : 0;
}

/* Collators are dear where ten thousand comparisons are made for each sorting: keys are made once, and compared plainly. */
function textKeys(text) {
  let key = KEYS.get(text);
  if (key === undefined) {
    key = [text.toLowerCase().replace(/\d+/g, (digits) => digits.padStart(16, "0")), text];
    if (KEYS.size >= MOST_KEYS) {
      KEYS.clear();
    }
    KEYS.set(text, key);
  }
  return key;
}

function rank(status) {
  const at = STATUSES.indexOf(status);
  return at < 0 ? STATUSES.length : at;
}

function known(value, down) {
  return Number.isNaN(value) ? (down ? -1 : 1e9) : value;
}
