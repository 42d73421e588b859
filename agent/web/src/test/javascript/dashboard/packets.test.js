import assert from "node:assert/strict";
import test from "node:test";
import { drawPackets, FLIGHT_MILLIS, takePacket } from "../../site/dashboard/packets.js";
import { emptyState, takeEvent, takePast } from "../../site/dashboard/store.js";

test("an ack leaves when its ping has landed, and news outranks the ping that carries it", () => {
  const flights = [];
  takePacket(flights, { sent: true, carries: ["ping", "suspect"] }, "n2", 100);
  takePacket(flights, { sent: false, carries: ["ack"] }, "n2", 101);
  takePacket(flights, { sent: false, carries: ["ack"] }, "n3", 102);
  assert.deepEqual(flights.map(({ look, leaves }) => [look.name, leaves]), [["suspicion", 100], ["ack", 100 + FLIGHT_MILLIS], ["ack", 102]]);
});

test("flights are bounded, and nothing moves once they have landed", () => {
  const flights = [];
  for (let i = 0; i < 1000; i++) {
    takePacket(flights, { sent: true, carries: ["new kind"] }, "n2", 0);
  }
  assert.equal(flights.length, 300);
  assert.equal(drawPackets(null, flights, FLIGHT_MILLIS, {}), false);
});

test("past events come first, change no member, and are listed once whichever way they arrive", () => {
  const event = (id) => ({ id, event: "member", data: { kind: "joined", by: "", member: { name: id, status: "alive", tags: {} } } });
  const state = emptyState();
  takeEvent(state, event("e-2"), 0);
  takePast(state, ["e-1", "e-2"].map(event), 0);
  assert.deepEqual(state.events.map(({ id }) => id), ["e-1", "e-2"]);
  assert.deepEqual([...state.members.keys()], ["e-2"]);
  const late = emptyState();
  takePast(late, [event("e-1")], 0);
  takeEvent(late, event("e-1"), 0);
  assert.equal(late.events.length, 1);
  assert.equal(late.members.size, 1);
});
