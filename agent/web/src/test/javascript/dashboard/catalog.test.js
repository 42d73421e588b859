import assert from "node:assert/strict";
import test from "node:test";
import { Catalog, instanceMatcher, summarize } from "../../site/dashboard/catalog.js";

function instance(id, more = {}) {
  return { service: "web", id, member: "a", address: "10.0.0.1", port: 80, status: "passing", tags: [], meta: {}, checks: [], ...more };
}

/* A catalog whose requests the test answers. */
function open() {
  const requests = [];
  const catalog = new Catalog({ get: () => new Promise((resolve, reject) => requests.push({ resolve, reject })) }, () => {});
  return { catalog, requests, ids: () => catalog.instances.map((each) => each.id) };
}

test("changes that overtake a reading survive it, and the worst instance comes first", async () => {
  const { catalog, requests, ids } = open();
  const loading = catalog.load();
  catalog.take({ kind: "removed", instance: instance("1") });
  catalog.take({ kind: "changed", instance: instance("30", { status: "critical" }) });
  requests[0].resolve({ instances: ["1", "10", "9", "30"].map((id) => instance(id)) });
  await loading;
  assert.deepEqual(ids(), ["30", "9", "10"]);
});

test("neither an older reading nor a failed one replaces what is known", async () => {
  const { catalog, requests, ids } = open();
  const both = [catalog.load(), catalog.load()];
  requests[1].resolve({ instances: [instance("new")] });
  requests[0].resolve({ instances: [instance("old")] });
  await Promise.all(both);
  const third = catalog.load();
  requests[2].reject(new Error("no answer"));
  await third;
  assert.deepEqual([ids(), catalog.problem], [["new"], "no answer"]);
});

test("an id that moves to another service stays, and the case of a name does not matter", () => {
  const { catalog } = open();
  catalog.take({ kind: "added", instance: instance("1", { service: "Shop" }) });
  catalog.take({ kind: "added", instance: instance("2", { service: "shop" }) });
  catalog.take({ kind: "removed", instance: instance("1") });
  assert.deepEqual(summarize(catalog.instances).map(({ name, counts }) => [name, counts.get("passing")]), [["shop", 2]]);
});

test("the filter needs every word, and looks only at failing checks", () => {
  const check = (status, output) => ({ name: "", notes: "", status, output });
  const one = instance("1", { meta: { version: "2" }, checks: [check("critical", "Connection refused"), check("passing", "fine")] });
  assert.ok(instanceMatcher(" REFUSED version=2 0.1:80")(one));
  assert.ok(!instanceMatcher("refused fine")(one));
});
