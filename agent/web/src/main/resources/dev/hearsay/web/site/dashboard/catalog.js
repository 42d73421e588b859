/** The instances of all services: one reading, kept current by the stream. Also how they are searched, ordered and counted. */
import { address, byName, matcher } from "./order.js";

/** The statuses of instances and checks, worst first. */
export const HEALTH = ["critical", "warning", "passing"];
/** Most changes that wait for a reading. With more, the reading starts again. */
const MOST_QUEUED = 20_000;

/** A copy of the agent's instances. An instance that changes is replaced, never modified. */
export class Catalog {
  #api;
  #changed;
  #instances = new Map();
  #sorted = null;
  /* The changes since the latest reading began; null if none is under way. */
  #queue = null;

  /** Whether a reading has succeeded. */
  loaded = false;
  /** Why the latest reading failed; "" if it did not. */
  problem = "";

  /** @param changed called after every change */
  constructor(api, changed) {
    this.#api = api;
    this.#changed = changed;
  }

  /** Reads everything. Changes that arrive meanwhile may be newer than the answer, so they are applied again after it. */
  async load() {
    const queue = (this.#queue = []);
    const answer = await this.#api.get("/v1/instances").catch((error) => ({ error }));
    if (queue !== this.#queue) {
      return;
    }
    this.#queue = null;
    this.problem = answer.error?.message ?? "";
    if (answer.error === undefined) {
      this.#instances = new Map(answer.instances.map((instance) => [keyOf(instance), instance]));
      this.#sorted = null;
      this.loaded = true;
      queue.forEach((change) => this.#apply(change));
    }
    this.#changed();
  }

  /** Applies an event of the stream. */
  take(change) {
    if (this.#queue?.push(change) > MOST_QUEUED) {
      this.load();
    }
    this.#apply(change);
    this.#changed();
  }

  /** All instances, worst first. */
  get instances() {
    return (this.#sorted ??= [...this.#instances.values()].sort(worstFirst));
  }

  #apply({ kind, instance }) {
    if (kind === "removed") {
      this.#instances.delete(keyOf(instance));
    } else {
      this.#instances.set(keyOf(instance), instance);
    }
    this.#sorted = null;
  }
}

/** Identifies an instance. An id that moves to another service is added there and removed here, in either order. */
export function keyOf(instance) {
  return JSON.stringify([serviceOf(instance), instance.member, instance.id]);
}

/** The name of its service, in which case does not matter. */
export function serviceOf(instance) {
  return instance.service.toLowerCase();
}

/** The checks that do not pass, worst first. */
export function failing(instance) {
  return instance.checks.filter((check) => check.status !== "passing").sort(byHealth);
}

/** Orders instances by status, then by service, member and id. */
export function worstFirst(a, b) {
  return byHealth(a, b) || byName(a.service, b.service) || byName(a.member, b.member) || byName(a.id, b.id);
}

/** A test for instances: every word must be its status, or be in a name, the address, a tag, the metadata as key=value, or a failing check. */
export function instanceMatcher(text) {
  return matcher(text, (instance, word) => instance.status === word || searchText(instance).includes(word));
}

/** How many instances have each status, as a Map. */
export function countHealth(instances) {
  const counts = new Map(HEALTH.map((status) => [status, 0]));
  instances.forEach(({ status }) => counts.set(status, counts.get(status) + 1));
  return counts;
}

/** The services of these instances as {name, counts}, in the order in which they first occur. */
export function summarize(instances) {
  const groups = new Map();
  for (const instance of instances) {
    const name = serviceOf(instance);
    if (!groups.has(name)) {
      groups.set(name, []);
    }
    groups.get(name).push(instance);
  }
  return [...groups].map(([name, group]) => ({ name, counts: countHealth(group) }));
}

function byHealth(a, b) {
  return HEALTH.indexOf(a.status) - HEALTH.indexOf(b.status);
}

const SEARCH_TEXTS = new WeakMap();

function searchText(instance) {
  if (!SEARCH_TEXTS.has(instance)) {
    const meta = Object.entries(instance.meta).map(([key, value]) => `${key}=${value}`);
    const reasons = failing(instance).flatMap((check) => [check.name, check.output, check.notes]);
    const parts = [instance.service, instance.id, instance.member, address(instance), ...instance.tags, ...meta, ...reasons];
    SEARCH_TEXTS.set(instance, parts.join(" ").toLowerCase());
  }
  return SEARCH_TEXTS.get(instance);
}
