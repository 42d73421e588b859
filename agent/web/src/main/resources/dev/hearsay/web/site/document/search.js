/** The search field. Lunr indexes the manual's sections in the browser, when the field first gets the focus. */
/* global lunr */
import { byId, el } from "../common/dom.js";

const ROOT = new URL("..", import.meta.url);
const MAX_RESULTS = 12;
const MAX_RESULTS_PER_PAGE = 2;
const MAX_DEFINITIONS = 4;
/** How the names of metrics begin in Prometheus. */
const METRIC = "hearsay_";
const EXCERPT_BEFORE = 50;
const EXCERPT_LENGTH = 170;

const field = byId("search-field");
const panel = byId("search-panel");
const status = byId("search-status");
const results = byId("search-results");
let loading;

// Punctuation separates words, so that "leave_budget" also finds "hearsay.leave-budget".
lunr.tokenizer.separator = /[^\p{L}\p{N}]/u;

/** Adds the closed spelling of hyphenated words, so that "fanout" also finds "fan-out". */
function withClosedSpellings(text) {
  return text.replace(/\b(\w+)-(\w+)/g, "$& $1$2");
}

async function buildIndex() {
  const sections = await (await fetch(new URL("search.json", ROOT))).json();
  const index = lunr((builder) => {
    builder.field("title", { boost: 3 });
    builder.field("text");
    sections.forEach(({ page, heading, text }, id) => {
      const title = withClosedSpellings(heading || page);
      builder.add({ id, title, text: withClosedSpellings(`${page} ${text}`) }, { boost: heading ? 1 : 1.5 });
    });
  });
  const terms = sections.flatMap(({ url, page, terms }) =>
    terms.map(({ name, full, anchor, text }) => ({ url: `${url.split("#")[0]}#${anchor}`, page, heading: full, text, name })));
  return { sections, terms, index };
}

/** Resolves to undefined if the sections cannot be fetched. The next call then tries again. */
function load() {
  return (loading ??= buildIndex().catch(() => (loading = undefined)));
}

/** A section's score is multiplied by the number of words that it has. The last word may be incomplete. */
function find(index, words, typed) {
  const hits = new Map();
  const add = (matches, count) => {
    for (const { ref, score } of matches) {
      const hit = hits.get(ref) ?? { words: 0, score: 0 };
      hits.set(ref, { ref, words: hit.words + count, score: hit.score + score * count });
    }
  };
  // Two words may be one in the manual, so that "back up" also finds "backup".
  const all = lunr.tokenizer(typed);
  all.slice(1).forEach((second, i) => add(index.query((query) => query.term(`${all[i]}${second}`, { boost: 10 })), 2));
  words.forEach((word, position) => {
    const matches = index.query((query) => {
      query.term(word, { boost: 10 });
      if (position === words.length - 1) {
        query.term(`${word}*`, { usePipeline: false });
      }
    });
    add(matches, 1);
  });
  return [...hits.values()].sort((a, b) => b.words * b.score - a.words * a.score);
}

/** What the spellings of one setting have in common: "-leave-budget", "leave_budget" and "hearsay.leave-budget". */
function plain(name) {
  return name.replace(/^(\.\/)?hearsay[. ]|^-+/, "").replaceAll("-", "_").toLowerCase();
}

/** What the spellings of one metric have in common: "hearsay_state_delay_p50_seconds" and "state_delay_p50_ms". */
function plainMetric(name) {
  return name.replace(/^hearsay[._]|(_ms|_seconds)?(_total|_bucket|_count|_sum)?$/g, "");
}

/** The table rows that define this name: a command, then exact spellings, then others. Of equals, the page with the most names leads. */
function definitions(terms, name) {
  const pages = Map.groupBy(terms, ({ page }) => page);
  const rank = (term) => [term.heading === `hearsay ${name}`, term.heading === name, term.name === name, true].indexOf(true);
  const rows = terms
    .filter((term) => term.name === name || plain(term.heading) === plain(name))
    .sort((a, b) => rank(a) - rank(b) || pages.get(b.page).length - pages.get(a.page).length);
  return rows.filter((row, i) => rows.findIndex(({ text }) => text === row.text) === i).slice(0, MAX_DEFINITIONS);
}

/** The place of a metric on the page that defines the most metrics: its row, else a section that names it, else the page's top. */
function metric({ sections, terms }, name) {
  const pages = Map.groupBy(terms.filter(({ heading }) => heading.startsWith(METRIC)), ({ page }) => page);
  const [home] = [...pages.keys()].sort((a, b) => pages.get(b).length - pages.get(a).length);
  const [rows, parts] = [terms, sections].map((all) => all.filter(({ page }) => page === home));
  const same = (other) => plainMetric(other) === plainMetric(name);
  return [rows.find(({ heading }) => same(heading)) ?? parts.find(({ text }) => text.split(/\W/).some(same)) ?? parts[0]];
}

/** The sections for what the reader has typed: those that define it, those that have such a name literally, and then the rest. */
function rankedSections(loaded, typed, words) {
  const isName = /^\S*[-_.]\w\S*$/.test(typed);
  const literal = ({ heading, text }) => isName && `${heading} ${text}`.includes(typed);
  const first = isName && typed.startsWith(METRIC) ? metric(loaded, typed) : definitions(loaded.terms, typed.replace(/^--/, "-"));
  const perPage = new Map();
  const others = find(loaded.index, words, typed)
    .map((hit) => loaded.sections[hit.ref])
    .sort((a, b) => literal(b) - literal(a))
    .filter(({ page }) => perPage.set(page, (perPage.get(page) ?? 0) + 1).get(page) <= MAX_RESULTS_PER_PAGE);
  return [...new Set([...first, ...others])].slice(0, MAX_RESULTS);
}

function excerpt(text, words) {
  if (words.length === 0) {
    return [text.slice(0, EXCERPT_LENGTH)];
  }
  const stems = words.map((word) => lunr.stemmer(new lunr.Token(word)).toString());
  const pattern = new RegExp(`(?<![a-z])((?:${[...words, ...stems].join("|")})[a-z]*)`, "i");
  const start = text.lastIndexOf(" ", text.search(pattern) - EXCERPT_BEFORE) + 1;
  const end = start + EXCERPT_LENGTH;
  const shown = (start > 0 ? "… " : "") + text.slice(start, end) + (end < text.length ? "…" : "");
  return shown.split(pattern).map((part, i) => (i % 2 ? el("mark", {}, part) : part));
}

function result({ url, page, heading, text }, words) {
  const title = el("b", {}, heading ? `${page} › ${heading}` : page);
  return el("li", {}, el("a", { href: new URL(url, ROOT).href }, title, el("span", {}, excerpt(text, words))));
}

async function search() {
  panel.hidden = !field.value.trim();
  const loaded = await load();
  if (!loaded) {
    status.textContent = "The search index could not be loaded. Check that the server still runs.";
    return;
  }
  const words = lunr.tokenizer(field.value).filter(lunr.stopWordFilter).map(String);
  const found = rankedSections(loaded, field.value.trim(), words);
  results.replaceChildren(...found.map((section) => result(section, words)));
  status.textContent = `${found.length ? "Results" : "No results"} for “${field.value.trim()}”`;
}

field.addEventListener("focus", search);
field.addEventListener("input", search);
field.parentElement.addEventListener("keydown", async (event) => {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step) {
    event.preventDefault();
    const stops = [field, ...results.querySelectorAll("a")];
    stops[stops.indexOf(event.target) + step]?.focus();
  } else if (event.key === "Enter" && event.target === field) {
    await search();
    results.querySelector("a")?.click();
  } else if (event.key === "Escape") {
    field.focus();
    panel.hidden = true;
  }
});
document.addEventListener("keydown", (event) => {
  if (event.key === "/" && event.target !== field) {
    event.preventDefault();
    field.focus();
  }
});
for (const type of ["click", "focusin"]) {
  document.addEventListener(type, ({ target }) => {
    panel.hidden ||= type === "click" ? target !== field : !field.parentElement.contains(target);
  });
}
