/** Requests to the agent. Run by PagesTest. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { Api } from "../../site/dashboard/api.js";

test("a refusal counts only against the token that the request carried", async (t) => {
  t.mock.method(globalThis, "fetch", async () => new Response("{}", { status: 401 }));
  const api = new Api();
  api.onDenied = t.mock.fn();
  const early = api.get("/v1/members");
  api.token = "entered-meanwhile";
  await assert.rejects(early);
  assert.equal(api.onDenied.mock.callCount(), 0);
  await assert.rejects(api.get("/v1/members"));
  assert.equal(api.onDenied.mock.callCount(), 1);
});
