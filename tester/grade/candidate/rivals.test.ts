import { kitRoot } from "../../base/kit-root";
import { readText } from "../../base/read-text";
import { hasNoWork } from "./rivals";

const STARTER = readText(kitRoot(), "starter/raft.ts");

test("a starter with another release's comments has no work", () => {
  const text = STARTER.replace(/^ *\/\/.*\n/gm, "").replace("Your Raft.", "Raft.");
  expect(hasNoWork([{ name: "raft.ts", text }])).toBe(true);
});

test("a starter with one more line of code has work", () => {
  const text = STARTER.replace("// private timer", "private timer");
  expect(hasNoWork([{ name: "raft.ts", text }])).toBe(false);
});
