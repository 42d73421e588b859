import assert from "node:assert/strict";
import test from "node:test";
import { judgements, membersOf, metricsOf, scoreText } from "../../site/dashboard/scores.js";

const score = (judge, member, metric, value) => ({ judge, live: judge !== "dead", member, metric, value });
const model = {
  offers: [{ member: "n10" }, { member: "n2" }],
  scores: [score("n2", "n2", "loss", 1), score("n10", "n2", "loss", 2), score("n2", "gone", "accuracy", 0.5)],
};

test("members with an offer or a score are listed with their mean, in natural order", () => {
  assert.deepEqual(metricsOf(model), ["accuracy", "loss"]);
  assert.deepEqual(
    membersOf(model, "loss").map(({ name, offer, mean }) => [name, offer !== undefined, mean]),
    [["gone", false, undefined], ["n2", true, 1.5], ["n10", true, undefined]],
  );
});

test("a dead judge's score leaves the mean", () => {
  const scores = [...model.scores, score("dead", "n2", "loss", 9), score("dead", "n10", "loss", 9)];
  assert.deepEqual(membersOf({ ...model, scores }, "loss").map(({ mean }) => mean), [undefined, 1.5, undefined]);
});

test("the table of judgements has only the chosen metric", () => {
  const { judges, members, value } = judgements(model, "loss");
  assert.deepEqual([judges, members], [["n2", "n10"], ["n2"]]);
  assert.deepEqual([value("n10", "n2"), value("n2", "gone")].map(scoreText), ["2", "–"]);
  assert.equal(scoreText(0.847123), "0.8471");
});
