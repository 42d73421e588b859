/** The TypeScript client calls all tools, in three revisions and over both transports. */
import assert from "node:assert/strict";
import { Client, StreamableHTTPClientTransport } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";
import { agent, mcp } from "./hearsay.mjs";

const TOKEN = "0123456789abcdef";
const REVISIONS = { "2025-03-26": "legacy", "2025-11-25": "legacy", "2026-07-28": { pin: "2026-07-28" } };

async function connect(revision, transport) {
  const client = new Client({ name: `client of ${revision}`, version: "1" }, { supportedProtocolVersions: [revision], versionNegotiation: { mode: REVISIONS[revision] } });
  await client.connect(transport);
  assert.equal(client.getNegotiatedProtocolVersion(), revision);
  assert.equal((await client.listTools()).tools.length, 8);
  const call = async (name, args = {}) => {
    const result = await client.callTool({ name, arguments: args });
    assert.equal(result.isError, false, result.content[0].text);
    return JSON.parse(result.content[0].text);
  };
  return { client, call, name: (await call("status")).you };
}

async function cooperate(oldest, one, other) {
  const { task } = await oldest.call("task_add", { title: "Grüße" });
  assert.equal((await oldest.call("release", { task, outcome: "failed", result: "no password" })).failed, task);
  assert.equal((await one.call("task_add", { task, action: "reopen" })).stage, "ready");
  assert.equal((await other.call("claim", { task, paths: ["src"] })).untrusted_title, "Grüße");
  assert.equal((await one.client.callTool({ name: "claim", arguments: { task } })).isError, true);
  assert.equal((await other.call("release", { task, result: "done" })).done, task);
  const waiting = one.call("wait");
  await other.call("send", { text: "hello", to: one.name });
  assert.equal((await waiting).messages[0].untrusted_text, "hello");
  await one.call("note_write", { key: "plan", text: "none" });
  assert.equal((await other.call("note_read", { key: "plan" })).untrusted_text, "none");
  await Promise.all([oldest, one, other].map(({ client }) => client.close()));
}

const all = (transport) => Promise.all(Object.keys(REVISIONS).map((revision) => connect(revision, transport())));
await cooperate(...(await all(() => new StdioClientTransport(mcp))));

const { url } = await agent(1, "-mcp=on", `-http-token=${TOKEN}`, `-rpc-auth=${TOKEN}`);
const requestInit = { headers: { Authorization: `Bearer ${TOKEN}` } };
await cooperate(...(await all(() => new StreamableHTTPClientTransport(new URL(`${url}/mcp`), { requestInit }))));
process.exit(0);
