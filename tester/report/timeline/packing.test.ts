import * as fc from "fast-check";
import { packTimeline, unpackTimeline } from "./packing";
import { longRun } from "./long-run.fixture";
import type { TimelineData } from "./timeline-data";

const dataOf = (changes: Partial<TimelineData>): TimelineData => ({
  protocol: "raft",
  servers: 3,
  events: [],
  states: [],
  steps: [],
  stepCode: [],
  lanes: [],
  omitted: 0,
  ...changes,
});

test("packing and unpacking preserves arbitrary strings", async () => {
  const text = fc.oneof(
    fc.string({ maxLength: 120 }),
    fc.string({ maxLength: 8 }).map((part) => part.repeat(20)),
  );
  const event = fc.record({ server: fc.nat(2), state: text, snapshot: fc.option(text, { nil: undefined }) });
  await fc.assert(
    fc.property(fc.array(event), fc.array(text), fc.nat(9), (saves, fields, omitted) => {
      const events = saves.map(({ snapshot, ...rest }, i) => ({
        n: omitted + i,
        atUs: i,
        kind: "save" as const,
        ...rest,
        sizeBytes: 1,
        ...(snapshot === undefined ? {} : { snapshot }),
      }));
      const states = fields.map((each, n) => ({ n, server: n % 2, fields: each }));
      const data = dataOf({ events, states, omitted });
      expect(unpackTimeline(packTimeline(data))).toEqual(data);
    }),
  );
});

test("a log that is saved after every entry is packed compactly", () => {
  const { events, states } = longRun(5_000);
  const data = dataOf({ servers: 5, events: events.filter(({ kind }) => kind === "save"), states });
  data.events.forEach((event, n) => (event.n = n));
  const text = packTimeline(data);
  expect(text.length).toBeLessThan(JSON.stringify(data).length / 3);
  expect(unpackTimeline(text)).toEqual(data);
});
