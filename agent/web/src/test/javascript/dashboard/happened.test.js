import assert from "node:assert/strict";
import test from "node:test";
import { isListed } from "../../site/dashboard/store.js";
import { happened } from "../../site/dashboard/happened.js";

for (const [kind, changes, words] of [
  ["updated", ["serving"], "is ready for work"],
  ["updated", ["not_serving"], "takes no new work"],
  ["updated", ["tags"], "changed its tags"],
  ["updated", ["restarted", "tags", "not_serving"], "is back after a restart and changed its tags"],
  ["joined", [], "joined"],
  ["joined", ["restarted", "serving"], "is back after a restart"],
  ["leaving", ["not_serving"], "is leaving"],
  ["leaving", ["restarting", "not_serving"], "has stopped and will be back"],
  ["refuted", ["tags"], "refuted the suspicion and changed its tags"],
  ["failed", ["not_serving"], "failed"],
]) {
  test(`${kind} with [${changes}] reads "${words}"`, () => assert.equal(happened({ kind, changes }), words));
}

test("an update that changes nothing gets no line", () => {
  const listed = (changes) => isListed({ kind: "member", data: { kind: "updated", changes } }, new Set(["member"]));
  assert.deepEqual([listed([]), listed(["tags"])], [false, true]);
});
