/** Runs what each revision of MCP requires of a server. */
import { agent, run } from "./hearsay.mjs";

const { url } = await agent(1, "-mcp=on");
for (const revision of ["2025-11-25", "2026-07-28"]) {
  console.log(await run("conformance", "server", "--url", `${url}/mcp`, "--requirements", revision, "--expected-failures", `not-applicable-${revision}.yml`));
}
process.exit(0);
