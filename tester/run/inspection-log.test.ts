import type { Inspected } from "../engine/trace/inspected";
import { InspectionLog } from "./inspection-log";

test("a turn in the middle of a long run keeps its waits, and loses all its values", () => {
  const states: Inspected[] = [];
  const log = new InspectionLog(states);
  const many = `1 ${"x".repeat(3_000_000)}\n`;
  for (const probed of [`2 +1 timer 3\n${many}`, "1 -1\n2 -1\n1 4\n2 +2\n", many])
    log.add({ n: 0, server: 0, fields: "{}", probed });
  expect(states[1].probed).toBe("?\n2 -1\n2 +2\n");
});
