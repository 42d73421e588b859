/** Runs a real assistant against a scripted model: node cases.mjs codex|gemini CASE PAGE. RealAssistantsTest isolates it. */
import assert from "node:assert/strict";
import { setTimeout } from "node:timers/promises";
import { setUp, sh } from "./home.mjs";
import { serve } from "./model.mjs";

const [assistant, name, page] = process.argv.slice(2);
const { unattended, interactive, prompt, interrupted } = {
  codex: { unattended: "codex exec Work", interactive: "codex", prompt: /scripted/, interrupted: /interrupted/i },
  gemini: { unattended: "gemini --yolo -p Work", interactive: "gemini --yolo", prompt: /Type your message/, interrupted: /cancelled/i },
}[assistant];

const call = (tool, args = {}) => ({ tool, args });
const field = (key, answer) => answer.match(`"${key}":"(\\w+)"`)?.[1] ?? assert.fail(`no ${key} in ${answer}`);
const tmux = (command) => sh(`tmux -S "$HOME/tmux" ${command}`);

async function until(what, holds) {
  for (let tries = 0; !(await holds()); tries++) {
    if (tries === 240) {
      assert.fail(`gave up waiting for ${what}:\n${await tmux("capture-pane -p")}`);
    }
    await setTimeout(1000);
  }
}

const untilShown = (pattern) => until(pattern, async () => pattern.test(await tmux("capture-pane -p")));

/** Enter is repeated, because right after the text it counts as part of a paste. */
async function submit(text, isTaken) {
  await tmux(`send-keys -l '${text}'`);
  await untilShown(new RegExp(text));
  await until(`an answer to '${text}'`, async () => isTaken() || (await tmux("send-keys Enter").then(isTaken)));
}

/** In the second worktree, a worker calls every tool, and sits out more quiet waits than a loop detector allows. */
async function work() {
  function* script() {
    assert.match(yield call("status", { wait_for_previous: true }), /Mend the cart/);
    const task = field("task", yield call("claim"));
    assert.match(yield call("task_add", { title: "Test it", after: [task] }), /blocked/);
    yield call("note_write", { key: "size", text: "größer" });
    assert.match(yield call("note_read", { key: "size" }), /größer/);
    assert.match(yield call("send", { text: "hello" }), /No other assistant/);
    for (let waits = 0, cursor = "0"; waits < 14; waits++) {
      cursor = field("cursor", yield call("wait", { cursor, seconds: 1 }));
    }
    assert.equal(field("done", yield call("release", { task, result: "mended" })), task);
  }
  const model = await serve(assistant, script());
  await setUp(assistant, model.url, page);
  await sh("hearsay tasks add 'Mend the cart'");
  const output = await sh(`${unattended} 2>&1`, "second");
  assert.ok(model.finished, `the assistant stopped early:\n${output}`);
}

/** The user presses Esc during a wait. A message comes before the next wait, so only the abandoned one is there to take it. */
async function escape() {
  let turns = 0;
  function* script() {
    turns++;
    yield call("status");
    yield call("wait", { cursor: "0" });
    turns++;
    const news = yield call("wait", { cursor: "0" });
    assert.match(news, /Do not push/);
    assert.doesNotMatch(yield call("wait", { cursor: field("cursor", news), seconds: 0 }), /Do not push/);
  }
  const model = await serve(assistant, script());
  await setUp(assistant, model.url, page);
  await tmux(`new-session -d -x 150 -y 60 '${interactive}'`);
  await untilShown(prompt);
  await submit("Begin the work", () => turns === 1);
  await untilShown(/hearsay\.wait|wait \(hearsay/);
  await tmux("send-keys Escape");
  await untilShown(interrupted);
  await sh("hearsay tasks send 'Do not push'");
  await submit("Go on", () => turns === 2);
  await until("the script's end", () => model.finished);
}

await { work, escape }[name]();
process.exit(0);
