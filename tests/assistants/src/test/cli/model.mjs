/** A scripted model behind the HTTP APIs of OpenAI and Gemini. */
import { once } from "node:events";
import { createServer } from "node:http";
import { json } from "node:stream/consumers";

const APIS = {
  codex: {
    isTurn: (url, body) => body.tools?.length > 0 && !body.text?.format,
    lastInput: (body) => body.input.at(-1),
    events(step, id) {
      const item = step
        ? { type: "function_call", call_id: id, namespace: "mcp__hearsay", name: step.tool, arguments: JSON.stringify(step.args) }
        : { type: "message", role: "assistant", id, content: [{ type: "output_text", text: "{}" }] };
      return [{ type: "response.created", response: { id } }, { type: "response.output_item.done", item }, { type: "response.completed", response: { id } }];
    },
  },
  gemini: {
    isTurn: (url, body) => body.tools?.length > 0 && url.includes("stream"),
    lastInput: (body) => body.contents.at(-1),
    events(step) {
      const part = step ? { functionCall: { name: `mcp_hearsay_${step.tool}`, args: step.args } } : { text: "{}" };
      return [{ candidates: [{ content: { role: "model", parts: [part] }, finishReason: "STOP" }], usageMetadata: { promptTokenCount: 9, totalTokenCount: 9 } }];
    },
  },
};

/**
 * Serves a script on loopback. The script is a generator: it yields `{ tool, args }`, and receives what the model reads next,
 * as JSON text without backslashes. What it throws ends this process.
 */
export async function serve(assistant, script) {
  const api = APIS[assistant];
  const model = { finished: false };
  let requests = 0;
  const server = createServer(async (request, response) => {
    if (request.method !== "POST") {
      response.writeHead(404).end();
      return;
    }
    const body = await json(request);
    let step;
    if (api.isTurn(request.url, body)) {
      if (!JSON.stringify(body.tools).includes("task_add")) {
        throw new Error("the model is not offered Hearsay's tools");
      }
      const input = JSON.stringify(api.lastInput(body)).replaceAll("\\", "");
      ({ value: step, done: model.finished } = await script.next(input));
      console.log("read:", input.slice(0, 500), "\ncall:", JSON.stringify(step));
    }
    const events = api.events(step, `c${++requests}`).map((event) => JSON.stringify(event));
    const streams = body.stream || request.url.includes("stream");
    response.writeHead(200, { "Content-Type": streams ? "text/event-stream" : "application/json" });
    response.end(events.map((event) => (streams ? `data: ${event}\n\n` : event)).join(""));
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  model.url = `http://127.0.0.1:${server.address().port}`;
  return model;
}
