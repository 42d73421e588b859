/** Starts Hearsay for the scripts beside this file. HEARSAY is its command line as JSON, and WORK an empty folder. */
import { execFile, spawn } from "node:child_process";
import { promisify } from "node:util";
import { Client } from "@modelcontextprotocol/client";
import { StdioClientTransport } from "@modelcontextprotocol/client/stdio";

const [command, ...options] = JSON.parse(process.env.HEARSAY);

export const work = process.env.WORK;

/** A command of the project, behind the words that put it into a sandbox. */
export function hearsay(sandbox, ...words) {
  const [first, ...args] = [...sandbox, command, ...options, ...words, `-project=${work}`, `-data-dir=${work}/data`];
  return { command: first, args };
}

/** The command that an assistant's configuration would name. */
export const mcp = hearsay([], "mcp");

/** Connects the TypeScript client to a server of that name. Resolves when that is on the board. A refused call rejects. */
export async function assistant(name, { revision, sandbox = [] } = {}) {
  const client = new Client({ name, version: "1" }, { versionNegotiation: { mode: revision ? { pin: revision } : "legacy" } });
  await client.connect(new StdioClientTransport(hearsay(sandbox, "mcp", `-node=${name}`)));
  async function call(tool, args = {}) {
    const { isError, content } = await client.callTool({ name: tool, arguments: args }, { timeout: 180_000 });
    if (isError) throw new Error(content[0].text);
    return JSON.parse(content[0].text);
  }
  await call("status");
  return { call, close: () => client.close() };
}

/** Starts an agent at 127.0.0.N, which ends with this process. Resolves when it runs. */
export function agent(n, ...flags) {
  const host = `127.0.0.${n}`;
  const addresses = [`-node=agent-${n}`, `-bind=${host}`, `-rpc-addr=${host}`, `-http-addr=${host}`];
  const child = spawn(command, [...options, "agent", "-stop-with-parent", ...addresses, ...flags], { stdio: ["pipe", "pipe", "inherit"] });
  return new Promise((resolve, reject) => {
    let said = "";
    child.on("exit", () => reject(new Error(`the agent has ended:\n${said}`)));
    setTimeout(() => reject(new Error(`the agent has not started in two minutes:\n${said}`)), 120_000).unref();
    child.stdout.on("data", (text) => {
      said += text;
      if (said.includes("Log data will now stream in")) {
        resolve({ url: `http://${host}:7474`, kill: () => child.kill("SIGKILL") });
      }
    });
  });
}

/** Runs a program of an installed package, and resolves to its standard output. */
export async function run(program, ...args) {
  try {
    return (await promisify(execFile)(process.execPath, [`node_modules/.bin/${program}`, ...args], { maxBuffer: 1 << 24 })).stdout;
  } catch (failure) {
    throw new Error(`${program} has failed with ${failure.code}:\n${failure.stdout.slice(-20000)}${failure.stderr}`, { cause: failure });
  }
}
