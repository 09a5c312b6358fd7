import { runEvent } from "../engine/trace/run-event.fixture";
import { demands } from "../laws/demands";
import { keyValueLaw } from "../laws/key-value-law";
import { apply, violationIn, save, state, type TimedEventData } from "../laws/made-trace.fixture";
import { BEHAVIORS, type Behavior } from "../laws/behaviors";
import { classifyCheck } from "../laws/check-kinds";
import { lawsOf, majorityIn, protocolIn, protocolOf, protocols } from "./protocols";
import { behaviors as pxBehaviors } from "./px/behaviors";
import { behaviors as vrBehaviors } from "./vr/behaviors";

const namesOf = (protocol: string): string[] => lawsOf(protocolOf(protocol), [keyValueLaw]).map(({ name }) => name);
const everyLaw = () => protocols.flatMap((protocol) => lawsOf(protocol, [keyValueLaw]));
const RAFT = ["elected-by-a-majority", "begins-as-follower"];

test("errors come first, then the protocol's laws, the lab's laws and the demands", () => {
  expect(namesOf("raft")).toEqual([
    "endless-event",
    "submission",
    "budget",
    "one-leader-a-term",
    ...RAFT,
    "terms-never-go-back",
    "start-keeps-its-promise",
    "only-started-commands",
    "applied-in-order",
    "snapshots-cover-what-was-applied",
    "same-command-same-index",
    "committed-by-a-majority",
    "killed-is-silent",
    "answered-by-the-service",
    "linearizable",
    "demand",
    "shows-its-point",
  ]);
});

test.each([
  ["vr", ["begun-by-a-majority"]],
  ["px", ["elected-by-a-majority"]],
  ["raft-by-threes", [...RAFT, "terms-grow-by-three"]],
  ["raft-own-terms", [...RAFT, "terms-have-owners"]],
  ["raft-no-ops", [...RAFT, "terms-begin-with-a-no-op"]],
  ["raft-renamed", [...RAFT, "messages-have-their-names"]],
  ["raft-tie-breaker", [...RAFT, "server-0-breaks-ties"]],
])("%s adds %j to the general laws", (protocol, own) => {
  expect(namesOf(protocol).sort()).toEqual([...namesOf("unknown"), ...own].sort());
});

test("every law is about safety, except those on work and progress", () => {
  const others = everyLaw().filter((law) => !classifyCheck(law.name, [law]).isSafety);
  expect(new Set(others.map(({ name }) => name))).toEqual(
    new Set(["endless-event", "budget", "shows-its-point", "server-0-breaks-ties"]),
  );
});

test("every law has a title, and a law of Raft cites the paper unless it is the kit's own", () => {
  expect(everyLaw().filter(({ name, title }) => (title === "") !== (name === demands.name))).toEqual([]);
  const uncited = lawsOf(protocolOf("raft")).filter(({ source }) => !source.startsWith("Raft §"));
  expect(uncited.map(({ name, source }) => name + source)).toEqual([
    "endless-event",
    "submission",
    "budget",
    "killed-is-silent",
    "demand",
    "shows-its-point",
  ]);
});

test("only Multi-Paxos and one dialect may apply no-ops", () => {
  const allowing = (command: string) =>
    protocols.filter((each) => violationIn([apply(0, 1, command)], lawsOf(each)) === undefined).map(({ name }) => name);
  expect([allowing("null"), allowing("1")]).toEqual([["px", "raft-no-ops"], []]);
});

test("Raft must keep a term across a restart, but Viewstamped Replication needn't", () => {
  const events: TimedEventData[] = [
    ...[4, 5].flatMap((term): TimedEventData[] => [
      state(0, term, false),
      { kind: "send", server: 1, to: 0, call: term, method: "x", args: "1" },
      { kind: "answer", server: 0, to: 1, call: term, reply: `${term}`, atMs: 1_000 * term },
      { kind: "return", server: 1, from: 0, call: term },
    ]),
    { kind: "boot", server: 0, incarnation: 2 },
    state(0, 0, false),
  ];
  expect(["raft", "vr"].map((name) => violationIn(events, lawsOf(protocolOf(name)))?.law)).toEqual([
    "terms-never-go-back",
    undefined,
  ]);
});

test("a failure uses the protocol's words, except where it quotes the submission", () => {
  const inPaxos = (...events: TimedEventData[]) => violationIn(events, lawsOf(protocolOf("px")));
  expect(inPaxos(state(0, 2, false), state(0, 1, false))).toMatchObject({
    title: "A server's promised ballot never goes back",
    got: "ballot 1",
  });
  expect(inPaxos({ kind: "unmet", demand: "calm", servers: [], expected: "", got: "" })?.title).toBe(
    "No unnecessary leader changes",
  );
  expect(inPaxos({ kind: "throw", server: 0, error: { how: "throw", text: "term 1", frames: [] } })?.what).toBe(
    "S0 threw term 1",
  );
});

test("a trace's protocol decides what a majority is", () => {
  const isMajority = (protocol: string, servers: number, members: number[]): boolean =>
    majorityIn([{ n: 0, atUs: 0, ...runEvent({ protocol, servers }) }]).isMadeBy(members);
  expect(protocolIn([]).name).toBe("raft");
  expect(isMajority("raft", 4, [0, 1])).toBe(false);
  expect(isMajority("raft-tie-breaker", 4, [0, 1])).toBe(true);
  expect(isMajority("raft-tie-breaker", 4, [1, 2])).toBe(false);
  expect(isMajority("raft-tie-breaker", 4, [1, 2, 3])).toBe(true);
  expect(isMajority("raft-tie-breaker", 3, [1, 2])).toBe(true);
});

test.each([
  ["Raft", BEHAVIORS],
  ["VR", vrBehaviors],
  ["Paxos", pxBehaviors],
])("%s describes each behavior, and cites its own paper", (paper, behaviors) => {
  expect(Object.keys(behaviors)).toEqual(Object.keys(BEHAVIORS));
  for (const { source, what, expected } of Object.values(behaviors))
    expect(`${source}|${what}|${expected}`).toMatch(new RegExp(`^${paper} .+\\|.+ this run\\.\\|.`));
});

test("in Viewstamped Replication, any saved checkpoint is compaction", () => {
  const shows = vrBehaviors.compaction.fold(majorityIn([{ n: 0, atUs: 0, ...runEvent() }]));
  const events: TimedEventData[] = [save(0), { kind: "snapshot", server: 0, index: 1, snapshot: "s" }, save(0, "s")];
  expect(events.map((event) => shows({ n: 1, atUs: 1, ...event }))).toEqual([false, false, true]);
});

test("every other behavior is detected as in Raft", () => {
  const own = (behaviors: typeof vrBehaviors) =>
    (Object.keys(BEHAVIORS) as Behavior[]).filter((name) => behaviors[name].fold !== BEHAVIORS[name].fold);
  expect([own(vrBehaviors), own(pxBehaviors)]).toEqual([["compaction"], []]);
});
