import type { TraceEvent } from "../engine/trace/event";
import { Majority } from "../engine/trace/majority";
import { apply, boot, crash, invoke, ok, save, start, started, state, type TimedEventData } from "./made-trace.fixture";
import { BEHAVIORS, type Behavior } from "./behaviors";

/** Whether a run of three servers shows the given behavior. */
function shows(behavior: Behavior, ...events: readonly TimedEventData[]): boolean {
  const isShown = BEHAVIORS[behavior].fold(new Majority(3, undefined));
  return events.map((event, n) => isShown({ n, atUs: n, ...event } as TraceEvent)).includes(true);
}

const saved = (server: number, sizeBytes: number, snapshot?: string): TimedEventData => ({
  ...save(server, snapshot),
  ...({ sizeBytes } as object),
});

const taken = (server: number, index: number, command: string, term = 1): TimedEventData[] => [
  start(server, command),
  started(server, index, term),
];

test("an election requires a leader, and a re-election requires a different one", () => {
  expect(shows("election", state(0, 1, false))).toBe(false);
  expect(shows("election", state(0, 1, true))).toBe(true);
  expect(shows("re-election", state(0, 1, true), state(0, 2, true))).toBe(false);
  expect(shows("re-election", state(0, 1, true), state(1, 2, true))).toBe(true);
});

test("agreement requires a majority to apply one entry, and succession entries from two terms", () => {
  const first = [...taken(0, 1, '"x"'), apply(0, 1, '"x"')];
  expect(shows("agreement", ...first, apply(1, 1, '"y"'))).toBe(false);
  expect(shows("agreement", ...first, apply(0, 1, '"x"'))).toBe(false);
  expect(shows("agreement", ...first, apply(1, 1, '"x"'))).toBe(true);
  const agreed = (index: number, term: number): TimedEventData[] => [
    ...taken(0, index, '"x"', term),
    apply(0, index, '"x"'),
    apply(1, index, '"x"'),
  ];
  expect(shows("succession", ...agreed(1, 1), ...agreed(2, 1))).toBe(false);
  expect(shows("succession", ...agreed(1, 1), ...agreed(2, 2))).toBe(true);
  expect(shows("succession", ...agreed(1, 1), ...taken(1, 2, '"x"', 2))).toBe(false);
});

test("recovery requires a server to apply entries before and after a restart", () => {
  const x = apply(0, 1, '"x"');
  expect(shows("recovery", boot(0, 1), x, x)).toBe(false);
  expect(shows("recovery", boot(0, 1), crash(0), boot(0), x)).toBe(false);
  expect(shows("recovery", boot(0, 1), x, crash(0), boot(0), x)).toBe(true);
});

test("compaction requires a snapshot and a saved state that shrinks", () => {
  expect(shows("compaction", saved(0, 90), saved(0, 10))).toBe(false);
  expect(shows("compaction", saved(0, 90), saved(0, 90, "s"))).toBe(false);
  expect(shows("compaction", saved(1, 90), saved(0, 10, "s"))).toBe(false);
  expect(shows("compaction", saved(0, 90), saved(0, 10, "s"))).toBe(true);
  expect(shows("compaction", saved(0, 90), saved(0, 95, "s"), saved(0, 10))).toBe(true);
  expect(shows("compaction", saved(0, 90), saved(1, 95, "s"), saved(0, 10))).toBe(false);
});

test("a shorter save isn't compaction if it still contains the first command", () => {
  const before = [apply(0, 1, '"the first"'), saved(0, 95, "s")];
  const holding = (state: string) => ({ ...saved(0, 92), state }) as TimedEventData;
  expect(shows("compaction", ...before, holding('["the first","the second"]'))).toBe(false);
  expect(shows("compaction", ...before, holding('["the second"]'))).toBe(true);
});

test("service requires a completed write, and failover requires writes in two terms", () => {
  const write = (operation: number): TimedEventData[] => [
    invoke(3, "put", "x", "1", operation),
    ok(3, undefined, operation),
  ];
  const one = state(0, 1, true);
  const other = state(1, 2, true);
  expect(shows("service", invoke(3, "get", "x"), ok(3, ""))).toBe(false);
  expect(shows("service", ...write(1))).toBe(true);
  expect(shows("failover", one, ...write(1), ...write(2))).toBe(false);
  expect(shows("failover", one, ...write(1), other, invoke(3, "get", "x", undefined, 2), ok(3, "", 2))).toBe(false);
  expect(shows("failover", one, ...write(1), other, state(0, 1, true), ...write(2))).toBe(true);
});

test("a command that no leader accepted belongs to no term", () => {
  const agreed = (index: number): TimedEventData[] => [apply(0, index, "1"), apply(1, index, "1")];
  expect(
    shows("succession", ...taken(0, 1, "1"), ...agreed(1), start(0, "1"), started(0, 2, 2, false), ...agreed(2)),
  ).toBe(false);
});

test("a restart alone is no recovery, and only a state report shows a leader", () => {
  expect(shows("recovery", apply(0, 1, "1"), boot(0))).toBe(false);
  expect(shows("election", started(0, 1, 1))).toBe(false);
  expect(shows("re-election", state(0, 1, true), state(1, 2, false), started(1, 1, 2))).toBe(false);
});

test("failover counts only terms with a leader, including term 0", () => {
  const write = [invoke(3, "put", "x", "1"), ok(3)];
  expect(shows("service", write[0])).toBe(false);
  expect(shows("failover", ...write, state(0, 1, true), ...write, state(1, 2, false), ...write)).toBe(false);
  expect(shows("failover", state(0, 0, true), ...write, state(1, 1, true), ...write)).toBe(true);
});

test.each<[string, string | undefined, boolean]>([
  ["1234567", undefined, true],
  ["12345678", undefined, false],
  ["12345678", "s", true],
])(
  "a shorter save that contains the first command, %s, with the snapshot %s is compaction: %s",
  (first, snapshot, isShown) => {
    const shorter = { ...saved(0, 92, snapshot), state: first } as TimedEventData;
    expect(shows("compaction", boot(0), apply(0, 1, first), saved(0, 95, "s"), apply(0, 2, "2"), shorter)).toBe(
      isShown,
    );
  },
);

test("succession is shown regardless of key order", () => {
  const agreed = (term: number): TimedEventData[] => [
    ...taken(0, term, '{"c":3,"b":2,"a":1}', term),
    apply(0, term, '{"b":2,"a":1,"c":3}'),
    apply(1, term, '{"a":1,"c":3,"b":2}'),
  ];
  expect(shows("succession", ...agreed(1), ...agreed(2))).toBe(true);
});

test("recovery requires the same server to apply, restart and apply again", () => {
  expect(shows("recovery", apply(0, 1, "1"), boot(0), apply(1, 1, "1"))).toBe(false);
  expect(shows("recovery", apply(0, 1, "1"), boot(1), apply(1, 1, "1"))).toBe(false);
});
