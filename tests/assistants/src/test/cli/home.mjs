/** A user's empty home with one project. HEARSAY is Hearsay's command line as JSON, and WORK an empty folder. */
import { execFile } from "node:child_process";
import { appendFileSync, mkdirSync, readFileSync, realpathSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { promisify } from "node:util";

/** Plays a busy machine: Codex gives a server 10 s by default. */
const START_DELAY_SECONDS = 11;

const home = realpathSync(process.env.WORK);
const env = {
  HOME: home,
  PATH: [join(home, "bin"), resolve("node_modules/.bin"), dirname(process.execPath), "/usr/bin", "/bin"].join(":"),
  TERM: "xterm-256color",
  LANG: "C.UTF-8",
  GEMINI_CLI_NO_RELAUNCH: "true",
  GEMINI_API_KEY: "none",
};

function append(name, text, mode = 0o600) {
  mkdirSync(dirname(join(home, name)), { recursive: true });
  appendFileSync(join(home, name), text, { mode });
}

/** Runs a command in a worktree without this process's environment, and resolves to its output. */
export async function sh(command, worktree = "my shop") {
  const running = promisify(execFile)("sh", ["-c", command], { cwd: join(home, worktree), env });
  running.child.stdin.end();
  return (await running).stdout.trim();
}

/** Each points an assistant at the model, turns its telemetry and updates off, and applies the page's set-up as printed. */
const SET_UP = {
  codex(url, page) {
    append(".codex/config.toml", `model = "scripted"
model_provider = "scripted"
check_for_update_on_startup = false
analytics.enabled = false
feedback.enabled = false
features = { plugins = false, apps = false }
model_providers.scripted = { name = "scripted", base_url = "${url}/v1" }
projects.${JSON.stringify(join(home, "my shop"))}.trust_level = "trusted"
${page.match(/```toml\n([^`]+)```/)[1]}`);
  },
  async gemini(url, page) {
    env.GOOGLE_GEMINI_BASE_URL = url;
    append(".gemini/trustedFolders.json", JSON.stringify({ [home]: "TRUST_FOLDER" }));
    append(".gemini/settings.json", JSON.stringify({
      security: { auth: { selectedType: "gemini-api-key" } },
      privacy: { usageStatisticsEnabled: false },
      telemetry: { enabled: false },
      general: { enableAutoUpdate: false, enableAutoUpdateNotification: false },
      tools: { useRipgrep: false },
      ui: { showSpinner: false },
      model: { name: "gemini-2.5-pro" },
    }));
    await sh(page.match(/`(gemini mcp add [^`]+)`/)[1]);
  },
};

/** Makes the project with the worktrees "my shop" and "second", and sets the assistant up in the first. */
export async function setUp(assistant, modelUrl, pageFile) {
  const hearsay = JSON.parse(process.env.HEARSAY).map((word) => `'${word.replaceAll("'", "'\\''")}'`).join(" ");
  append("bin/hearsay", `#!/bin/sh\n[ "$1" != mcp ] || sleep ${START_DELAY_SECONDS}\nexec ${hearsay} "$@"\n`, 0o700);
  append("my shop/src/cart.ts", "");
  append(".gitconfig", "[user]\nname = test\nemail = test@example.org\n");
  await sh("git init -q && git add . && git commit -qm start && git worktree add -q ../second");
  await SET_UP[assistant](modelUrl, readFileSync(pageFile, "utf8"));
}
