import assert from "node:assert/strict";
import test from "node:test";
import { groupLabels } from "../../site/dashboard/ground.js";
import { fitted, isFree, placeLabels } from "../../site/dashboard/labels.js";

const measure = (text) => 7 * Array.from(text).length;

/** Circles of that radius in rows, each touching its neighbours, as packed groups do. */
function circles(radius, names) {
  return names.map((label, i) => ({ label, r: radius, x: radius * (2 * (i % 6) + 1), y: radius * (2 * Math.floor(i / 6) + 1) }));
}

function racks(beginning) {
  return Array.from({ length: 24 }, (_, i) => `${beginning}${i + 10}`);
}

for (const radius of [22, 35, 60]) {
  test(`names of 24 racks do not overprint, and differ, in circles of ${radius} pixels`, () => {
    const view = { width: 12 * radius, height: 8 * radius, measure };
    const placed = placeLabels(groupLabels(circles(radius, racks("eu-west-1a-rack-")), []), [], view);
    placed.forEach((box, i) => assert.ok(isFree(box, placed.slice(0, i)), `${box.text} is across another`));
    assert.equal(new Set(placed.map((box) => box.text)).size, 24);
  });
}

test("hulls that lie on each other have their names apart, or none", () => {
  const hull = (label) => ({ label, points: [{ x: 100, y: 100 }, { x: 120, y: 130 }] });
  const placed = placeLabels(groupLabels([], ["a", "b", "c"].map(hull)), [], { width: 400, height: 300, measure });
  assert.deepEqual(
    placed.map((box) => box.text),
    ["a", "b"],
  );
  assert.ok(isFree(placed[0], [placed[1]]));
});

test("a name is cut in its middle, and left out where nothing of it has room", () => {
  assert.equal(fitted("rack-17", 49, measure), "rack-17");
  assert.equal(fitted("rack-17", 42, measure), "ra…-17");
  assert.equal(fitted("rack-17", 20, measure), "");
  assert.equal(Array.from(fitted("x".repeat(4000), 1e6, measure)).length, 30);
});
