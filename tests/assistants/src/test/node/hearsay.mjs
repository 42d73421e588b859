/** Starts Hearsay for the scripts beside this file. HEARSAY is its command line as JSON, and WORK an empty folder. */
import { execFile, spawn } from "node:child_process";
import { promisify } from "node:util";

const [command, ...options] = JSON.parse(process.env.HEARSAY);

export const work = process.env.WORK;

/** The command that an assistant's configuration would name. */
export const mcp = { command, args: [...options, "mcp", `-project=${work}`, `-data-dir=${work}/data`] };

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
    throw new Error(`${program} has failed:\n${failure.stdout.slice(-20000)}${failure.stderr}`, { cause: failure.code });
  }
}
