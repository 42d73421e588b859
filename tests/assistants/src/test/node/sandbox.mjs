/** Assistants often run commands with a read-only home and a loopback of their own. Namespaces imitate that. */
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { assistant, hearsay, work } from "./hearsay.mjs";

const APART = ["unshare", "-n", "sh", "-c", 'ip link set lo up && exec "$@"', "sh"];
const READ_ONLY = ["unshare", "-nm", "sh", "-c", 'mount --bind -o ro "$0" "$0" && exec "$@"', work];

function check(sandbox, path) {
  const { command, args } = hearsay(sandbox, "tasks", "check", path);
  const { status, stdout, stderr } = spawnSync(command, args, { encoding: "utf8" });
  return `${status} ${stdout}${stderr}`.trim();
}

const ann = await assistant("ann");
const { task } = await ann.call("task_add", { title: "Add tax" });
const { task: spare } = await ann.call("task_add", { title: "Write the docs" });
const { task: dropped } = await ann.call("task_add", { title: "Rewrite it all" });
await ann.call("claim", { task, paths: ["cart.ts"] });

assert.equal(check(READ_ONLY, "pay.ts"), "0");
assert.match(check(READ_ONLY, "cart.ts"), /^2 cart.ts is held by ann/);
assert.match(check(APART, "cart.ts"), /^2 cart.ts is held by ann/);

const bob = await assistant("bob", { sandbox: APART });
assert.match(`${(await bob.call("status")).warnings}`, /'ann' runs in this project/);
await assert.rejects(bob.call("claim", { task }), /held by 'ann'/);
await assert.rejects(bob.call("claim", { paths: ["*.ts"] }), /held by 'ann'/);
await ann.call("release", { task, result: "done" });
await assert.rejects(bob.call("claim", { task }), /held by 'ann'/, "a finished task is given out again");
await ann.call("task_add", { task: dropped, action: "cancel" });
await assert.rejects(bob.call("claim", { task: dropped }), /held by 'ann'/, "a cancelled task is given out");
assert.match(`${(await bob.call("send", { text: "hello" })).warnings}`, /'ann' runs in this project/);
assert.equal((await bob.call("claim")).task, spare);
await assert.rejects(ann.call("claim", { task: spare }), /held by 'bob'/);
while (!/'bob' runs in this project/.test((await ann.call("status")).warnings)) await ann.call("wait", { seconds: 1 });

await bob.call("claim", { task: spare, paths: ["cart.ts"] });
assert.match(check([], "cart.ts"), /^2 cart.ts is held by bob/);
await Promise.all([ann.close(), bob.close()]);
assert.equal(check(READ_ONLY, "cart.ts"), "0");
process.exit(0);
