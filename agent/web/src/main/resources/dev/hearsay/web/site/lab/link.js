/** Links of the lab: what the engine writes for A with its actions, and, if two are compared, for B behind a word of its own. */
const BESIDE = "&versus&";
/** Characters of the part of a setting, and actions: the engine reads no more. */
const CHARACTERS_MOST = 8000;
const ACTIONS_MOST = 200;

/** {settings: [A] or [A, B], actions, problems}. Never fails: what cannot be read has its default and a problem in words. */
export async function readLink(engine, link) {
  const [first, second, ...rest] = link.replace(/^#/, "").split(BESIDE);
  if (second === undefined) {
    const { settings, actions, problems } = await engine.parse(first);
    return { settings: [settings], actions, problems };
  }
  const parts = first.split("&");
  const isActions = (part) => part.startsWith("do=");
  const a = await engine.parse(parts.filter((part) => !isActions(part)).join("&"));
  const b = await engine.parse(second);
  // Actions may name the nodes of the larger side.
  const { actions, problems: ofActions } = await engine.parse([`n=${Math.max(a.settings.n, b.settings.n)}`, ...parts.filter(isActions)].join("&"));
  const problems = [...a.problems, ...ofActions, ...b.problems.map((problem) => `B: ${problem}`)];
  if (rest.length > 0) {
    problems.push("'versus' appears more than once: two settings can be compared, the others are left out");
  }
  if (b.actions.length > 0) {
    problems.push("B: 'do' belongs to the part before 'versus'; its actions happen to both");
  }
  if ((a.settings.protocol === "swim") !== (b.settings.protocol === "swim")) {
    problems.push("B: 'protocol': SWIM and a rumor have no curve in common and cannot be compared: B is left out");
    return { settings: [a.settings], actions, problems };
  }
  return { settings: [a.settings, b.settings], actions, problems };
}

/** What stands behind '#': {link, complete}. If the engine could not read so many actions or nodes, the link is without them. */
export async function writeLink(engine, settings, actions) {
  const [first, ...rest] = await Promise.all(settings.map((one, i) => engine.link(one, i === 0 ? actions : [])));
  const complete = first.length <= CHARACTERS_MOST && actions.length <= ACTIONS_MOST;
  const readable = complete ? first : await engine.link(settings[0], []);
  return { link: [readable, ...rest].join(BESIDE), complete };
}
