/** A client of the A2A SDK calls an agent whose card it has from another member. The card goes when its member does. */
import assert from "node:assert/strict";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";
import { setTimeout as pause } from "node:timers/promises";
import { AgentCard, Message } from "@a2a-js/sdk";
import { ClientFactory } from "@a2a-js/sdk/client";
import { AgentEvent, DefaultRequestHandler, InMemoryTaskStore, JsonRpcTransportHandler, ServerCallContext } from "@a2a-js/sdk/server";
import { agent, work } from "./hearsay.mjs";

const card = {
  name: "Shouter",
  description: "Repeats a text in capitals.",
  version: "1.0.0",
  supportedInterfaces: [{ url: "http://127.0.0.1:9000/", protocolBinding: "JSONRPC", protocolVersion: "1.0" }],
  capabilities: {},
  defaultInputModes: ["text/plain"],
  defaultOutputModes: ["text/plain"],
  skills: [],
};
const message = (role, text) => Message.fromJSON({ messageId: crypto.randomUUID(), role, parts: [{ text }] });
const shouter = {
  execute: async (context, bus) => {
    bus.publish(AgentEvent.message(message("ROLE_AGENT", context.userMessage.parts[0].content.value.toUpperCase())));
    bus.finished();
  },
  cancelTask: async () => {},
};
const handler = new JsonRpcTransportHandler(new DefaultRequestHandler(AgentCard.fromJSON(card), new InMemoryTaskStore(), shouter));
const server = createServer(async (request, response) => {
  const answer = await handler.handle(await json(request), new ServerCallContext({ requestedVersion: "1.0" }));
  response.setHeader("Content-Type", "application/json").end(JSON.stringify(answer));
});
await once(server.listen(9000, "127.0.0.1"), "listening");

writeFileSync(`${work}/card.json`, `\uFEFF${JSON.stringify(card, null, 2).replaceAll("\n", "\r\n")}`);
const beside = await agent(1, `-a2a-card=${work}/card.json`);
const other = await agent(2, "-join=127.0.0.1");

async function catalogOf(count, name) {
  for (;;) {
    const { entries } = await (await fetch(`${other.url}/.well-known/${name}`)).json();
    if (entries?.length === count) {
      return entries;
    }
    await pause(100);
  }
}

const [entry] = await catalogOf(1, "ai-catalog.json");
assert.deepEqual([entry.displayName, entry.type, entry.data], ["Shouter", "application/a2a-agent-card+json", card]);
assert.deepEqual(await catalogOf(1, "ard.json"), [entry]);
const client = await new ClientFactory().createFromAgentCard(AgentCard.fromJSON(entry.data));
const answer = await client.sendMessage({ message: message("ROLE_USER", "hello") });
assert.equal(answer.parts[0].content.value, "HELLO");

beside.kill();
await catalogOf(0, "ai-catalog.json");
process.exit(0);
