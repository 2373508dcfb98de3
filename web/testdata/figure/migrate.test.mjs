// The old forms that no frozen post of tests/testdata/released has.
import assert from "node:assert/strict";
import { test } from "node:test";
import { migrateRecording } from "../../embed/migrate.js";

const takeWith = (moves) => ({
  version: 1,
  control: { handle: { form: "buttons", preview: "b" } },
  stops: [{ id: "a", frame: 0 }, { id: "b", frame: 10, waits: true }, { id: "c", frame: 20 }],
  moments: [{ frame: 0 }, { frame: 10, offer: { moves } }, { frame: 11 }],
});

test("a take waits for its control if its first decision has no move", () => {
  assert.equal(migrateRecording(takeWith([])).control.handle.awaited, true);
  const moves = [{ line: "move m" }];
  assert.deepEqual(migrateRecording(takeWith(moves)), takeWith(moves));
});

test("a recording of a later release is refused", () => {
  assert.equal(migrateRecording({ ...takeWith([]), version: 2 }), null);
});
