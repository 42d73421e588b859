/** For revision 2026-07-28 the client asks a short-lived second server, and ends it while it starts. No message may wait for that one. */
import assert from "node:assert/strict";
import { readdirSync, utimesSync } from "node:fs";
import { assistant, work } from "./hearsay.mjs";

const markers = () => readdirSync(`${work}/data`, { recursive: true }).filter((file) => file.endsWith(".starting"));

const ann = await assistant("ann");
const bob = await assistant("bob", { revision: "2026-07-28" });
// A marker expires after 20 s. These are dated ahead, so they still count when the longest wait of a message ends.
const ahead = new Date(Date.now() + 15_000);
for (const file of markers()) utimesSync(`${work}/data/${file}`, ahead, ahead);

await ann.call("send", { text: "hello" });
assert.deepEqual(markers(), [], "the message has waited for the ended server");
assert.equal((await bob.call("wait")).messages[0].untrusted_text, "hello");
await Promise.all([ann.close(), bob.close()]);
process.exit(0);
