// Reads cases.json with the page's Link. web/link_test.go reads it with that of the program.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { Link } from "../../js/fragment.js";

const cases = JSON.parse(readFileSync(new URL("cases.json", import.meta.url), "utf8"));
for (const { text, printed, keys, anchor = "" } of cases) {
  test(JSON.stringify(text), () => {
    const link = new Link(text);
    assert.deepEqual(Object.fromEntries(link), keys);
    assert.equal(link.anchor, anchor);
    assert.equal(String(link), printed);
    assert.equal(String(link.copy()), printed);
  });
}

test("a damaged key is passed on, so that the simulator can name it", () => {
  for (const value of ["100%", "%zz", "%ff"]) {
    const link = new Link(`#at=${value}`);
    assert.equal(String(new Link("#v=9").merge(link)), `#v=9&at=${value}`);
    assert.equal(String(link.with({ at: "b" })), "#at=b");
  }
});

test("a change leaves the original", () => {
  const link = new Link("#lesson=a&at=b&ui=bare");
  assert.equal(String(link.with({ at: "c", back: "" })), "#lesson=a&at=c&ui=bare&back=");
  assert.equal(String(link.without("lesson", "ui").on("en/a/")), "en/a/#at=b");
  assert.equal(String(link.merge(new Link("#at=c&end"))), "#lesson=a&at=c&ui=bare&end");
  assert.equal(String(link.withAnchor("a=b")), "#lesson=a&at=b&ui=bare&a%3Db");
  assert.equal(String(link), "#lesson=a&at=b&ui=bare");
});
