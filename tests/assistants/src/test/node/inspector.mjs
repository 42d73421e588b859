/** The inspector's command line starts the server from a configuration file, and calls a tool. */
import assert from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { mcp, run, work } from "./hearsay.mjs";

writeFileSync(`${work}/mcp.json`, JSON.stringify({ mcpServers: { hearsay: mcp } }));
const call = ["--method", "tools/call", "--tool-name", "task_add", "--tool-arg", "title=Inspect it"];
const result = JSON.parse(await run("mcp-inspector", "--cli", "--config", `${work}/mcp.json`, "--server", "hearsay", ...call));
assert.equal(JSON.parse(result.content[0].text).stage, "ready");
