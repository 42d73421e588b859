/** The line under the bar: whether what the page shows is of now, and if not, of when. Its room is always there. */
import { byId, el, setText } from "./common/dom.js";
import { clock } from "./format.js";
import { memberHash } from "./router.js";
import { shown, visible } from "./text.js";
import { ownName } from "./store.js";

/** Keeps the line, the title and the look of the whole page; title gives what the present page is called. */
export function connectionStrip(app, title) {
  const strip = byId("connection");
  const text = byId("connection-text");
  const countdown = byId("connection-countdown");
  const retry = byId("connection-retry");
  retry.addEventListener("click", () => app.session.retryNow());
  let told = "";
  app.frames.watch(["connection", "agent", "place"], () => {
    const { connection, health } = app.state;
    const away = connection.phase === "away";
    strip.dataset.phase = connection.phase;
    document.body.classList.toggle("stale", away || (connection.phase !== "live" && connection.since > 0));
    setText(text, sentence(connection, health));
    retry.hidden = !away || connection.retryAt === 0;
    count(countdown, connection);
    const own = ownName(app.state);
    document.title = `${away ? "(away) " : ""}${title()} · ${own === "" ? "Hearsay" : visible(own)}`;
    const score =
      health === null || away ? "" : `, local health ${health.health_score} (${health.health_score > 0 ? visible(health.health_reason) : "healthy"})`;
    const phase = health?.phase && health.phase !== "ready" ? ` (${visible(health.phase.replace("_", " "))})` : "";
    if (own === "") {
      // The member list, and with it the name, comes only once the agent is ready.
      told = "";
      byId("own").textContent = phase && `this agent${phase}`;
    } else if (told !== own + phase + score) {
      told = own + phase + score;
      byId("own").replaceChildren("seen from ", el("a", { href: memberHash(own) }, shown(own, 40)), phase + score);
    }
    advise(health?.conditions ?? []);
  });
  // Seconds that go down are for the eye: a screen reader would say nothing else any more.
  setInterval(() => count(countdown, app.state.connection), 250);
}

/** What the agent finds wrong with itself, for whoever opens any of the pages. */
function advise(conditions) {
  const banner = byId("advice-text");
  const key = JSON.stringify(conditions);
  byId("advice").hidden = conditions.length === 0;
  // A screen reader repeats an alert whenever it is rewritten.
  if (banner.dataset.shown !== key) {
    banner.dataset.shown = key;
    banner.replaceChildren(...conditions.map((condition) => el("p", {}, conditionText(condition))));
  }
}

/** A condition in words, with a link to the manual. */
export function conditionText({ name, detail, remedy }) {
  const href = `manual/docs/reference/conditions.html#term-${encodeURIComponent(name)}`;
  return [el("a", { href, target: "_blank" }, el("strong", {}, visible(name))), `: ${visible(detail)}. Remedy: ${visible(remedy)}.`];
}

function sentence(connection, health) {
  switch (connection.phase) {
    case "live":
      return `Live since ${clock(connection.since)}.`;
    case "away":
      return connection.since === 0
        ? `No answer from the agent: ${connection.reason}.`
        : `No answer from the agent since ${clock(connection.since)}; the page shows the last known state.`;
    case "denied":
      return "The agent needs a token.";
    default: {
      const old = connection.since === 0 ? "" : ` The page shows the state of ${clock(connection.since)}.`;
      if (["searching", "fetching"].includes(health?.phase)) {
        return `The agent is still joining its cluster.${old}`;
      }
      return `Connecting to the agent …${connection.reason && ` (${connection.reason})`}${old}`;
    }
  }
}

function count(element, connection) {
  const seconds = Math.ceil((connection.retryAt - Date.now()) / 1000);
  setText(element, connection.phase !== "away" || connection.retryAt === 0 ? "" : seconds > 0 ? `Trying again in ${seconds} s.` : "Trying now …");
}
