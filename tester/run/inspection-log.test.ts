import type { Inspected } from "../engine/trace/inspected";
import { InspectionLog } from "./inspection-log";

test("a turn in the middle of a long run keeps its waits, and loses all its values", () => {
  const states: Inspected[] = [];
  const log = new InspectionLog(states);
  const many = `1 ${"x".repeat(3_000_000)}\n`;
  for (const probed of [`2 +1 timer 3\n${many}`, "1 -1\n2 -1\n1 4\n2 +2\n", many])
    log.add({ n: 0, server: 0, fields: "{}", probed });
  expect(states[1].probed).toBe("?1,2\n2 -1\n2 +2\n");
});

test("a loop that spins doesn't crowd out the first turn of other code", () => {
  const states: Inspected[] = [];
  const log = new InspectionLog(states);
  const spinning = Array.from({ length: 400 }, () => ({ ran: ",1", probed: `1 ${"x".repeat(10_000)}\n` }));
  for (const turn of [...spinning, { ran: ",1,2", probed: "2 7\n" }, ...spinning])
    log.add({ n: 0, server: 0, fields: "{}", ...turn });
  expect(states.slice(399, 402).map(({ probed }) => probed)).toEqual(["?1\n", "2 7\n", "?1\n"]);
});
