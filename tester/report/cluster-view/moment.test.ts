import type { TraceEvent } from "../../engine/trace/event";
import { withSavedLogs } from "../../explain/raft/saved-logs";
import { longRun } from "../timeline/long-run.fixture";
import { condense } from "./condense";
import { RunAnimation } from "./run-animation";
import { describeGroup, buildScene } from "./scene";
import { chooseColumns } from "./logs";
import type { LogRow } from "./log-row";
import { computeMoment, type Moment } from "./moment";
import { RunBuilder } from "./run.fixture";

const at = (animation: RunAnimation, place = animation.last, laterMs = 0): Moment =>
  computeMoment(animation, { place, ms: animation.pace.ms[place] + laterMs });
const endOf = (run: RunBuilder): Moment => at(RunAnimation.of(run.events));
const termsOf = ({ last, knownAt }: LogRow) => Array.from({ length: last }, (_, i) => knownAt(i + 1)?.term);

test("only isolated servers are cut off; those left without a majority are in a minority", () => {
  const run = new RunBuilder(5);
  const faults = [
    run.fault({ verb: "cut", link: [0, 1] }),
    run.fault({
      verb: "partition",
      sides: [
        [0, 2],
        [1, 3, 4],
      ],
    }),
    run.fault({ verb: "heal" }),
    run.fault({ verb: "disconnect", nodes: [2, 3, 4] }),
    run.fault({ verb: "disconnect", nodes: [1] }),
  ];
  const animation = RunAnimation.of(run.events);
  const having = (words: string) =>
    faults.map((place) => at(animation, place).servers.flatMap(({ id, note }) => (note === words ? [id] : [])));
  expect(having("cut off")).toEqual([[], [], [], [2, 3, 4], [1, 2, 3, 4]]);
  expect(having("in a minority")).toEqual([[], [0, 2], [], [0, 1], [0]]);
  const { isOpen } = at(animation, faults[0]);
  expect([isOpen(0, 1), isOpen(1, 0)]).toEqual([false, true]);
});

test("an inspected clerk isn't listed as a server", () => {
  const run = new RunBuilder(3);
  const n = run.add({ kind: "boot", server: 3, incarnation: 1 });
  const animation = RunAnimation.of(run.events, [{ n, server: 3, fields: "{}" }]);
  expect(at(animation).servers.map(({ id }) => id)).toEqual([0, 1, 2]);
});

test("a message stays in flight long enough to be seen, and a held message waits", () => {
  const run = new RunBuilder();
  const call = run.send(0, 1, "Raft.requestVote", { term: 1 });
  const sent = run.events.length - 1;
  run.wait(1).add({ kind: "deliver", server: 1, from: 0, call, copy: 0 });
  const held = run.add({ kind: "held", call: run.send(0, 2, "Raft.requestVote", {}), part: "request", from: 0, to: 2 });
  const animation = RunAnimation.of(run.events);
  expect(at(animation, sent, 350).messages).toMatchObject([{ part: 0.5, isHeld: false }]);
  expect(at(animation, sent + 1).messages).toEqual([]);
  expect(at(animation, held).messages).toMatchObject([{ isHeld: true }]);
});

test("a follower shows its newest timer, a leader its next timer, and a crashed server none", () => {
  const run = new RunBuilder();
  for (const server of [0, 1]) {
    [5, 100, 400].forEach((ms, timer) => run.add({ kind: "arm", server, timer, delayUs: ms * 1_000 }));
  }
  run.wait(50).add({ kind: "step", text: "look" });
  expect(endOf(run).servers.map(({ countdown }) => countdown?.left)).toEqual([0.5, 0.875, undefined]);
  run.add({ kind: "crash", server: 1, incarnation: 1, kept: 0, cut: 0 });
  const { title, countdown } = endOf(run).servers[1];
  expect([title, countdown]).toEqual(["down", undefined]);
});

test("a candidate counts the votes of this election that have reached it", () => {
  const run = new RunBuilder(5);
  const stand = (term: number, votes: readonly boolean[]): void => {
    run.add({ kind: "fire", server: 1, timer: term });
    const calls = votes.map((_, i) => run.send(1, i + 2, "Raft.requestVote", { term, candidateId: 1 }));
    run.add({ kind: "state", server: 1, term, isLeader: false });
    calls.forEach((call, i) => {
      const reply = JSON.stringify({ term, voteGranted: votes[i] });
      run
        .wait(1)
        .add({ kind: "answer", server: i + 2, to: 1, call, reply }, { kind: "return", server: 1, from: i + 2, call });
    });
  };
  stand(2, [true, false]);
  stand(3, [false, true, false]);
  expect(endOf(run).servers[1]).toMatchObject({ title: "candidate", note: "2 of 5 votes" });
});

test.each([
  ["raft", ["leader", "follower"], "term 1"],
  ["vr", ["primary", "backup"], "view 1"],
  ["px", ["leader", "acceptor"], "ballot 1"],
])("%s is labeled with its own terminology", (protocol, roles, term) => {
  const animation = RunAnimation.of(new RunBuilder(2, protocol).events);
  const labels = buildScene(animation, at(animation), 400)
    .layers.flat()
    .filter(({ target }) => target?.kind === "server");
  expect(labels.map(({ label }) => label)).toEqual(roles.map((role, id) => `S${id}, ${role}, ${term}`));
});

test("a clerk shows its open operation, and then the answer", () => {
  const run = new RunBuilder();
  run.add({ kind: "invoke", server: 3, operation: 1, op: "get", key: "x" });
  expect(endOf(run).clerks).toMatchObject([{ id: 3, call: 'get("x")', result: undefined }]);
  run.add({ kind: "ok", server: 3, operation: 1, value: "1" });
  expect(endOf(run).clerks).toMatchObject([{ result: '"1"' }]);
});

test("each group has a ring of its own, its own majority, and a caption with what it owns", () => {
  const run = new RunBuilder(7);
  run.add({ kind: "step", text: "configuration 1", owns: { G1: ["0", "1", "2", "5"], G2: [] } });
  run.fault({
    verb: "partition",
    sides: [
      [0, 1, 2, 3],
      [4, 5, 6],
    ],
  });
  const groups = [
    { name: "store", servers: [0], isPlain: true },
    { name: "G1", servers: [1, 2, 3] },
    { name: "G2", servers: [4, 5, 6] },
  ];
  const animation = RunAnimation.of([{ ...run.events[0], facts: { groups } } as TraceEvent, ...run.events.slice(1)]);
  const moment = at(animation);
  expect(moment.groups.map(describeGroup)).toEqual(["store", "G1 owns shards 0-2, 5", "G2 owns nothing"]);
  expect(moment.servers[0]).toMatchObject({ title: "server", term: undefined });
  expect(moment.servers.filter(({ reach }) => reach !== "majority")).toEqual([]);
  expect(
    buildScene(animation, moment, 540)
      .layers.flat()
      .filter(({ target }) => target?.kind === "link"),
  ).toHaveLength(6);
});

describe("logs", () => {
  test("are drawn beside the ring if there is room, and below it otherwise", () => {
    const run = new RunBuilder(5);
    run.add({ kind: "apply", server: 0, index: 1, command: '"a"' });
    const animation = RunAnimation.of(run.events);
    const [wide, narrow] = [660, 376].map((width) => buildScene(animation, at(animation), width));
    const spriteOf = ({ layers }: typeof wide, name: string) => layers.flat().find(({ key }) => key === name)!;
    expect(spriteOf(wide, "log 4").x).toBeGreaterThan(spriteOf(wide, "server 1").x + 50);
    expect(wide.height).toBeLessThan(400);
    expect(spriteOf(narrow, "log 0").y).toBeGreaterThan(spriteOf(narrow, "server 2").y + 50);
  });

  test("applied entries are drawn if the program doesn't expose its log", () => {
    const run = new RunBuilder();
    for (const server of [0, 1]) run.add({ kind: "apply", server, index: 1, command: '"a"' });
    run.add(
      { kind: "start", server: 0, command: '"b"' },
      { kind: "started", server: 0, index: 2, term: 1, isLeader: true },
    );
    const logs = endOf(run).servers.map(({ log }) => log);
    expect(logs.map(({ isApplied }) => isApplied)).toEqual([true, true, true]);
    expect(logs.map(termsOf)).toEqual([[1], [1], []]);
  });

  test("an entry is placed at the correct index even if earlier entries are unknown", () => {
    const run = new RunBuilder();
    run.add(
      { kind: "start", server: 0, command: '"c"' },
      { kind: "started", server: 0, index: 3, term: 1, isLeader: true },
    );
    expect(termsOf(endOf(run).servers[0].log)).toEqual([undefined, undefined, 1]);
  });

  test("a log wrapped in a custom class is read from the saved state", () => {
    const renamed = (event: TraceEvent): TraceEvent =>
      event.kind === "save" ? { ...event, state: event.state.replace('"log"', '"entries"') } : event;
    const { events, states } = longRun(900, 3);
    const hidden = withSavedLogs(events.map(renamed), []);
    // The animation gets no messages, so it can learn the log only from the disk.
    const animation = RunAnimation.of(events.filter(({ kind }) => kind !== "send").map(renamed), hidden);
    const wanted = termsOf(at(RunAnimation.of(events, states)).servers[0].log);
    expect(wanted.length).toBeGreaterThan(3);
    expect(termsOf(at(animation).servers[0].log)).toEqual(wanted);
    const marks = [animation, RunAnimation.of(events, states)].map((each) => at(each).servers[0].log.isInferred);
    expect(marks).toEqual([true, undefined]);
  });

  test("VR's op-number is read from a log wrapped in a custom class", () => {
    const { events } = new RunBuilder(3, "vr");
    const states = [{ n: events.length - 1, server: 2, fields: '{"logSizes":{"base":4,"ops":[2]}}' }];
    expect(at(RunAnimation.of(events, states)).servers[2].log).toMatchObject({ last: 6, isApplied: false });
  });

  test("long logs show their ends and their first conflict", () => {
    const log = (last: number, newFrom: number): LogRow => {
      const knownAt = (index: number) => ({ term: index < newFrom ? 1 : 2, command: "" });
      return { isApplied: false, snapshot: 0, committed: last, last, knownAt };
    };
    const columns = chooseColumns([log(200, 50), log(90, 999)], 12);
    expect(columns).toEqual(expect.arrayContaining([50, 90, 200]));
    expect(columns.length).toBeLessThanOrEqual(12);
  });
});

describe("an animation built incrementally", () => {
  const { events, states } = longRun(6_000, 3);
  const looks = (animation: RunAnimation) =>
    at(animation).servers.map(({ title, term, reach }) => [title, term, reach]);

  test("renders the same as one built all at once", () => {
    const whole = RunAnimation.of(events, states);
    const grown = new RunAnimation("raft", 3);
    for (const event of events)
      grown.append(
        [event],
        states.filter(({ n }) => n === event.n),
      );
    for (const place of [5, 333, 4_097, whole.last]) {
      const [a, b] = [whole, grown].map((animation) =>
        JSON.stringify(buildScene(animation, at(animation, place), 500)),
      );
      expect(a).toBe(b);
    }
  });

  test("ends in the same picture when its older events are condensed", () => {
    const short = condense(events.slice(0, -1), 50);
    expect(short.length).toBeLessThan(100);
    expect(looks(new RunAnimation("raft", 3).append(short))).toEqual(looks(RunAnimation.of(events.slice(0, -1))));
    expect(looks(RunAnimation.of(events.slice(0, -1))).flat()).toEqual(expect.arrayContaining(["leader", "cut off"]));
  });
});

test.each([1, 2, 3, 4, 5, 7, 9])("%i servers fit into 376 px without touching", (count) => {
  const animation = RunAnimation.of(new RunBuilder(count).events);
  const scene = buildScene(animation, at(animation), 376);
  const seats = scene.layers.flat().filter(({ target }) => target?.kind === "server");
  for (const [i, { x, y }] of seats.entries()) {
    expect(Math.min(x, 376 - x, y, scene.height - y)).toBeGreaterThan(35);
    for (const other of seats.slice(i + 1)) expect(Math.hypot(other.x - x, other.y - y)).toBeGreaterThan(70);
  }
});

test("a log whose snapshot has an unknown index isn't drawn from index 1", () => {
  const run = new RunBuilder();
  run.add({ kind: "apply", server: 0, index: 9, command: '"a"' });
  const n = run.add({ kind: "save", server: 0, state: "", sizeBytes: 0, snapshot: "s" });
  const fields = JSON.stringify({ currentTerm: 1, log: [{ term: 1, command: "a" }] });
  const [{ log }] = at(RunAnimation.of(run.events, [{ n, server: 0, fields }])).servers;
  expect(log).toMatchObject({ isApplied: true, last: 9 });
});
