import { brokenRules, diagnose } from "../diagnose";
import { TraceBuilder } from "../trace-builder.fixture";
import { World } from "../world";

type EntryMaker = (index: number) => object;

/** S0 leads term 1 and accepts four commands. After each one, it saves the state that `stateOf` returns. */
function leader(stateOf: (first: number, last: number) => object): TraceBuilder {
  const builder = new TraceBuilder(3, "2d");
  builder.fire(0);
  builder.state(0, 1, "leader");
  for (let index = 1; index <= 4; index++) {
    builder.record({ kind: "start", server: 0, command: `"command ${index}"` });
    save(builder, stateOf(1, index));
    builder.record({ kind: "started", server: 0, index, term: 1, isLeader: true });
  }
  return builder;
}

function save(builder: TraceBuilder, fields: object, snapshot?: string): void {
  const state = JSON.stringify(fields);
  const carried = snapshot === undefined ? {} : { snapshot, snapshotBytes: snapshot.length };
  builder.record({ kind: "save", server: 0, state, sizeBytes: state.length, ...carried });
}

function cutAt(builder: TraceBuilder, index: number, state: object, snapshot?: string): World {
  const text = `up to ${index}`;
  builder.record({ kind: "snapshot", server: 0, index, snapshot: text });
  save(builder, state, snapshot);
  builder.record({ kind: "end" });
  return new World(builder.events);
}

function row(entry: EntryMaker, first: number, last: number): object[] {
  return Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => entry(first + i));
}

const plain: EntryMaker = (index) => ({ term: 1, command: `command ${index}` });
const figure13 = (first: number, last: number): object => {
  return {
    currentTerm: 1,
    votedFor: 0,
    log: row(plain, first, last),
    lastIncludedIndex: first - 1,
    lastIncludedTerm: 1,
  };
};

test("a log trimmed without its snapshot is still parsed, and the missing snapshot is noted", () => {
  const builder = leader(figure13);
  const world = cutAt(builder, 3, figure13(4, 4));
  expect(world.read(JSON.stringify(figure13(4, 4)))).toMatchObject({ base: 3, entries: [{ command: '"command 4"' }] });
  expect(brokenRules(builder.events).map(({ what }) => what)).toContain(
    "S0 saves a log that starts after index 3, but passes no snapshot to the persister with it",
  );
});

test("entries may carry their own index and be preceded by the snapshot's last entry", () => {
  const indexed: EntryMaker = (Index) => ({ Term: 1, Index, Data: Index === 0 ? null : `command ${Index}` });
  const state = (first: number, last: number): object => {
    return { HardState: { Term: 1, Vote: 1 }, Entries: row(indexed, first - 1, last) };
  };
  const cut = { HardState: { Term: 1, Vote: 1 }, Entries: [{ Term: 1, Index: 4, Data: null }] };
  const world = cutAt(leader(state), 4, cut, "up to 4");
  expect(world.read(JSON.stringify(cut))).toMatchObject({ base: 4, baseTerm: 1, entries: [] });
});

test("a field named Term beside one named Index is the snapshot's term, not the server's", () => {
  const indexed: EntryMaker = (Index) => ({ Index, Term: 1, Command: `command ${Index}` });
  const state = (first: number, last: number, curTerm = 1): object => {
    return { curTerm, entries: row(indexed, first, last), Last: { Index: first - 1, Term: first > 1 ? 1 : 0 } };
  };
  const builder = leader(state);
  builder.state(0, 2, "follower");
  const world = cutAt(builder, 3, state(4, 4, 2), "up to 3");
  expect(world.read(JSON.stringify(state(4, 4, 2)))).toMatchObject({ term: 2, base: 3, baseTerm: 1 });
});

test("the snapshot's last index may have a custom name, even if no entries follow it", () => {
  const state = (index: number, last: number): object => {
    return {
      term: 1,
      voted_for: "n0",
      base: { index, term: Math.min(index, 1) },
      entries: row(plain, index + 1, last),
    };
  };
  const world = cutAt(
    leader((first, last) => state(first - 1, last)),
    4,
    state(4, 4),
    "up to 4",
  );
  expect(world.read(JSON.stringify(state(4, 4)))).toMatchObject({ base: 4, entries: [] });
});

test("votes stored in a list by term count as unknown, not missing", () => {
  const state = (first: number, last: number): object => {
    return { epoch: 1, votes: { "1": 0 }, entries: row(plain, first, last) };
  };
  expect(new World(leader(state).events).read(JSON.stringify(state(1, 2)))).toMatchObject({
    term: 1,
    votedFor: undefined,
  });
});

test("a command may be inside a wrapper", () => {
  const wrapped: EntryMaker = (index) => ({ term: 1, id: 7 * index, data: { buf: `command ${index}` } });
  const state = (first: number, last: number): object => ({ term: 1, vote: 0, log: row(wrapped, first, last) });
  const world = new World(leader(state).events);
  expect(world.read(JSON.stringify(state(1, 2)))?.entries.map(({ command }) => command)).toEqual([
    '"command 1"',
    '"command 2"',
  ]);
});

test("commands may be stored as JSON text or in an opaque encoding", () => {
  const commandsOf = (write: (command: string) => unknown): (string | undefined)[] => {
    const entry: EntryMaker = (index) => ({ term: 1, data: write(`command ${index}`) });
    const state = (first: number, last: number): object => ({ term: 1, vote: 0, log: row(entry, first, last) });
    return new World(leader(state).events).read(JSON.stringify(state(1, 1)))!.entries.map(({ command }) => command);
  };
  expect(commandsOf((command) => JSON.stringify(command))).toEqual(['"command 1"']);
  expect(commandsOf((command) => [...command].reverse().join(""))).toEqual([undefined]);
});

test("a trimmed log that overlaps its snapshot by one entry is reported as a fact", () => {
  const builder = leader(figure13);
  builder.record({ kind: "snapshot", server: 0, index: 3, snapshot: "up to 3" });
  for (let i = 0; i < 9; i++) save(builder, { ...figure13(3, 4), lastIncludedIndex: 3 }, "up to 3");
  const { facts, hidden } = diagnose(builder.events, builder.violation("start-keeps-its-promise"));
  expect(facts![0].text).toBe(
    "S0 saved a log that starts with the command for index 3, but its snapshot ends at index 3.",
  );
  expect(hidden).toContain(
    "The tester can't work out the indices of the saved log entries, so it can't see what is on disk.",
  );
});

describe("a sentinel entry may appear or disappear with the first snapshot", () => {
  const BLANK = { term: 0, command: null };
  const FIELDS = { currentTerm: 1, votedFor: 0, lastIncludedTerm: 1 };
  const dropped = (base: number, last: number): object[] => [
    ...(base === 0 ? [BLANK] : []),
    ...row(plain, base + 1, last),
  ];
  const gained = (base: number, last: number): object[] => [
    ...(base === 0 ? [] : [{ term: 1, command: null }]),
    ...row(plain, base + 1, last),
  ];
  const SHAPES: { [name: string]: (base: number, last: number) => object } = {
    "it goes, and the snapshot ends at -1 before": (base, last) => {
      return { ...FIELDS, lastIncludedIndex: base === 0 ? -1 : base, log: dropped(base, last) };
    },
    "it goes, and the snapshot ends at 0 before": (base, last) => {
      return { ...FIELDS, lastIncludedIndex: base, log: dropped(base, last) };
    },
    "it goes, and a number says where the list begins": (base, last) => {
      return { ...FIELDS, offset: base === 0 ? 0 : base + 1, log: dropped(base, last) };
    },
    "it comes": (base, last) => ({ ...FIELDS, lastIncludedIndex: base, log: gained(base, last) }),
  };

  /** The leader compacts its four entries up to `base`, and accepts two more. */
  function goesOn(state: (base: number, last: number) => object, base: number, snapshot?: string): TraceBuilder {
    const builder = leader((_, last) => state(0, last));
    builder.record({ kind: "snapshot", server: 0, index: base, snapshot: `up to ${base}` });
    save(builder, state(base, 4), snapshot);
    for (const index of [5, 6]) {
      builder.record({ kind: "start", server: 0, command: `"command ${index}"` });
      save(builder, state(base, index));
      builder.record({ kind: "started", server: 0, index, term: 1, isLeader: true });
    }
    return builder;
  }

  const ofSnapshots = ({ events }: TraceBuilder): string[] =>
    brokenRules(events).flatMap(({ rule, what }) => (rule.includes("snapshot") ? [what] : []));

  describe.each(Object.entries(SHAPES))("%s", (_, state) => {
    test.each([2, 4])("a log trimmed at index %i is parsed and breaks no rule", (base) => {
      const builder = goesOn(state, base, `up to ${base}`);
      const world = new World(builder.events);
      const read = (at: number, last: number): unknown => world.read(JSON.stringify(state(at, last)));
      const entries = (first: number, last: number): object[] =>
        row((index) => ({ term: 1, command: `"command ${index}"` }), first, last);
      expect(read(0, 4)).toMatchObject({ base: 0, entries: entries(1, 4) });
      expect(read(base, 4)).toMatchObject({ base, baseTerm: 1, entries: entries(base + 1, 4) });
      expect(read(base, 6)).toMatchObject({ base, baseTerm: 1, entries: entries(base + 1, 6) });
      expect(ofSnapshots(builder)).toEqual([]);
    });

    test("an unsaved snapshot is still reported", () => {
      expect(ofSnapshots(goesOn(state, 2))).toContain(
        "S0 saves a log that starts after index 2, but passes no snapshot to the persister with it",
      );
    });
  });
});
