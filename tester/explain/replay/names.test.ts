import type { Probe } from "../../engine/runtime/program";
import { changedField } from "./names";

test.each([
  ["this.log.push", "log"],
  ["this.waiters.get(index)!.push", "waiters"],
  ["time.Now().Add", undefined],
])("a call of %s changes the field %s", (text, field) => {
  expect(changedField({ kind: "call", text } as Probe)).toBe(field);
});
