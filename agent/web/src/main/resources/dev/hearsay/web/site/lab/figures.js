/** Figures of the runs, and the line that says in words what is to be seen. */
import { byId, el, setText } from "../common/dom.js";
import { groupsOf } from "./cuts.js";
import { finishOf, handicapOf, resultOf, winnerOf } from "./race.js";
import { bytes, nodes, number, time } from "./words.js";

/** Wall-clock time between two changes of the line, ms: a screen reader reads each. */
const SAY_EACH = 1000;

export class Figures {
  #session;
  #said = 0;

  constructor(session) {
    this.#session = session;
    // The words about the earlier run must not stay beside the new one.
    session.addEventListener("loaded", () => (this.#said = -SAY_EACH));
  }

  /** @param wall ms @param settled whether nothing moves: then the last word is said at once */
  draw(wall, settled) {
    if (this.#session.player.tracks.length === 0) {
      return;
    }
    this.#table();
    if (settled || wall - this.#said > SAY_EACH) {
      this.#said = wall;
      const finishes = this.#session.player.tracks.map(({ playback }) => finishOf(playback, this.#session.members));
      setText(byId("status"), this.#inWords(finishes));
      showFinishes(finishes);
    }
  }

  #table() {
    const { settings, player, members } = this.#session;
    const two = settings.length === 2;
    const rows = player.tracks.map((track, i) => this.#rows(track, settings[i], track.sampleAt(player.now), members));
    byId("figures").classList.toggle("two", two);
    byId("figures").replaceChildren(
      el("thead", { class: two ? "" : "unseen" }, el("tr", {}, el("th", { scope: "col" }, "Metric"),
        ...rows.map((_, i) => el("th", { scope: "col", class: "number" }, two ? "AB"[i] : "Value")))),
      el("tbody", {}, ...rows[0].map(([name, , id], r) => el("tr", { "data-figure": id }, el("th", { scope: "row" }, name),
        ...rows.map((one) => el("td", { class: "number" }, one[r][1]))))));
  }

  #rows(track, settings, sample, members) {
    const { playback } = track;
    const { packets, lost, copies } = playback.sent();
    const common = [
      ["Packets", number(packets), "packets"], ["of these, lost", number(lost), "lost"],
      ["Trace hash", sample ? el("code", {}, sample.hash) : "…", "hash"],
      ["… of the run up to", sample ? time(sample.at) : "…", "computed"],
      ["Bytes up to then", sample ? bytes(sample.totals.bytes) : "…", "bytes"], ["Seed", String(settings.seed), "seed"],
    ];
    if (members) {
      return [["Members up", `${number(playback.up)} of ${number(settings.n)}`, "up"],
        ["Protocol periods", number(Math.floor(playback.now / settings.interval)), "rounds"],
        ["Packets per member and second", playback.now > 0 ? number((1000 * packets) / settings.n / playback.now) : "–", "rate"], ...common];
    }
    const all = playback.allHeardAt;
    const rounds = all === null ? "not yet" : (all / settings.interval).toFixed(1);
    return [["Heard, of those that run", heard(playback), "informed"],
      ["Half heard after", halfHeard(playback), "half"],
      ["All heard after", all === null ? "not yet" : time(all), "all"],
      ["Rounds until then", settings.protocol === "broadcast" ? "–" : rounds, "rounds"],
      ["Copies of the rumor per node", number(copies / settings.n), "copies"], ...common];
  }

  #inWords(finishes) {
    const { player, settings, members } = this.#session;
    if (player.forking) {
      return `Replaying the run from its seed: ${time(player.forking.done)} of ${time(player.forking.of)}.`;
    }
    const allRun = player.tracks.every(({ playback }) => playback.up === playback.n);
    const result = resultOf(finishes, settings, members ? "all knew of the crash" : allRun ? "all had heard" : "all that run had heard");
    if (result !== "") {
      return result + handicapOf(settings);
    }
    const texts = player.tracks.map((track, i) => {
      const { playback } = track;
      const of = settings.length === 2 ? `${"AB"[i]}: ` : "";
      const { count } = groupsOf(track, player.now);
      const split = count > 1 ? `split into ${count} groups, ` : "";
      return `${of}${split}${members ? membersInWords(playback) : `informed ${heard(playback)}${allRun ? "" : " that run"}`}`;
    });
    const after = `${texts.join("; ")} after ${time((members ? null : finishes[0]) ?? player.now)}`;
    const over = player.settled && !members ? ", and no node spreads it any more" : "";
    const slow = player.playing && player.lag > 0.7 ? "; the engine cannot go faster" : "";
    return `${after}${over}${slow}${player.goal === null ? "" : "; running on to the moment you chose"}.`;
  }
}

/** Writes each side's time under its picture. */
function showFinishes(finishes) {
  byId("pictures").querySelectorAll(".finish").forEach((element, side) => {
    const wins = winnerOf(finishes) === side;
    setText(element, finishes[side] === null ? "" : `${wins ? "Wins in " : ""}${time(finishes[side])}`);
    element.classList.toggle("wins", wins);
  });
}

function membersInWords(playback) {
  let suspected = 0;
  let failed = 0;
  for (let member = 0; member < playback.n; member++) {
    suspected += playback.suspecting[member] > 0 ? 1 : 0;
    failed += playback.failing[member] > 0 ? 1 : 0;
  }
  return `${nodes(playback.up)} up of ${number(playback.n)}, ${number(suspected)} suspected and ${number(failed)} declared failed by some node`;
}

function heard(playback) {
  return `${number(playback.informedAndUp)} of ${number(playback.up)}`;
}

/** When half of those that run had first heard it, up to the moment shown. */
function halfHeard({ curves: { share }, now }) {
  for (let i = 0; i < share.length && i * share.step <= now; i++) {
    if (share.valueAt(i * share.step) >= 0.5) {
      return time(i * share.step);
    }
  }
  return "not yet";
}
