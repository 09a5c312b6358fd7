/** Tests the laws about waiting. */
import { operationsEnd as shardedOperationsEnd } from "../../labs/shared/sharded/progress";
import { nonLeadersReplyPromptly, operationsEnd } from "../../labs/shared/versioned/progress";
import { boot, crash, fire, state, type TimedEventData } from "../../tester/laws/made-trace.fixture";
import { C0, C1, C2, G1, G2, OK, Script, STORE } from "./script.fixture";
import { KEY, moving } from "./shards.fixture";

describe("an operation that times out", () => {
  const getting = (): Script => new Script().begin(C0, "get", KEY).call(C0, G1, "Group.get", {});

  test.each([operationsEnd, shardedOperationsEnd])(
    "is reported with its limit, and other demands aren't: %#",
    (law) => {
      expect(getting().timeOut(C0, { withinMs: 17_000 }).findViolation(law)).toMatchObject({
        servers: [C0],
        expected: "a result within 17000 ms",
      });
      expect(getting().timeOut(C0, { demand: "own" }).end(C0).timeOut(C0).findViolation(law)).toBeUndefined();
    },
  );

  test("shows its start and its last three requests", () => {
    expect(getting().timeOut(C0).wordsOf(operationsEnd)).toBe(
      `C0's get("${KEY}") didn't return. | soon | none, after 1 request`,
    );
    const script = getting().call(C0, STORE, "Store.a", {}, { ...OK, value: "", version: 1 });
    script.call(C0, STORE, "Store.b", {}, OK).call(C0, STORE, "Store.c", {}, { status: "No", version: 1 }).timeOut(C0);
    expect(script.wordsOf(operationsEnd)).toContain("after 4 requests");
    expect(script.evidenceOf(operationsEnd)).toEqual([
      `C0's get("${KEY}") starts`,
      'C0: a → "" at version 1',
      "C0: b → OK",
      "C0: c → No",
    ]);
  });

  test.each([
    [2, ['C1: put("k", 1) → OK', 'C1: put("k", 8) → No', 'C1: put("k", 9) → No']],
    [1, ['C2: put("k", 0) → OK']],
    [5, []],
  ])("shows who wrote version %i if it polls for that", (last, puts) => {
    const script = new Script().send(C2, STORE, "Store.put", { key: "k", version: 1 });
    const put = (client: number, version: number, status = "OK", key = "k"): Script =>
      script.call(client, STORE, "Store.put", { key, version }, { status });
    put(C2, 1, "OK", "other");
    put(C2, 0);
    put(C1, 1);
    for (const version of [7, 8, 9]) put(C1, version, "No");
    script.begin(C0, "acquire", "k");
    for (const version of [0, 0, last])
      script.call(C0, STORE, "Store.get", { key: "k" }, { ...OK, value: "", version });
    script.call(C0, STORE, "Store.other", {}).answer(OK).send(C0, STORE, "Store.get", {}).timeOut(C0);
    expect(script.evidenceOf(operationsEnd)).toEqual([
      ...puts,
      `C0's acquire("k") starts`,
      `C0: get("k") → "" at version ${last}`,
    ]);
  });

  test("names its shard, and a group that it has lately called and that is down", () => {
    const words = (script: Script) => script.timeOut(C0).wordsOf(shardedOperationsEnd);
    const stuck = `C0's get("${KEY}") didn't return. The key is in shard 0. | soon | none`;
    expect(words(getting().add(crash(G1), crash(G2)))).toBe(`${stuck}; it sent requests to G1, which is down`);
    expect(words(getting().add(crash(G1), boot(G1)))).toBe(stuck);
    const movedOn = getting().add(crash(G1));
    for (let i = 0; i < 6; i++) movedOn.call(C0, G2, "Group.get", {});
    expect(words(movedOn)).toBe(stuck);
  });

  test("names a controller's last step", () => {
    expect(moving().timeOut(C0).wordsOf(shardedOperationsEnd)).toBe("C0's changeConfigTo didn't return. | soon | none");
    expect(moving().freeze().call(C0, STORE, "Store.get", {}).timeOut(C0).wordsOf(shardedOperationsEnd)).toContain(
      "didn't return. Its last request was the freeze of shard 0 at G1 for configuration 2.",
    );
  });
});

describe("a server that isn't the leader has 1 s to reply, and 100 ms for a late timer", () => {
  const at = (atMs: number, event: TimedEventData): TimedEventData => ({ ...event, atMs });
  const DELIVER = { kind: "deliver", server: G1, from: C0, call: 0, copy: 0, atMs: 10_000 } as const;
  const LEADS = state(G1, 3, true);
  const violationIn = (events: TimedEventData[], method = "S.put") =>
    new Script()
      .send(C0, G1, method, {})
      .add(...events)
      .findViolation(nonLeadersReplyPromptly("S.put"), "handout");

  test.each<[string, number, TimedEventData[]]>([
    ["got a request as a non-leader", 10, [DELIVER, { kind: "kill", server: G1, atMs: 10_500 }]],
    ["stopped being leader of term 3", 20, [LEADS, DELIVER, at(20_000, state(G1, 4, false))]],
    ["stopped being leader of term 3", 20, [LEADS, DELIVER, at(20_000, state(G1, 4, true))]],
    ["stopped being leader of term 3", 20, [DELIVER, LEADS, at(20_000, state(G1, 4, false)), state(G1, 5, true)]],
    ["was killed", 20, [LEADS, DELIVER, { kind: "kill", server: G1, atMs: 20_000 }]],
    [
      "got a request as a non-leader",
      20,
      [
        state(G1, 3, false),
        DELIVER,
        { kind: "pause", server: G1 },
        at(15_000, fire(G1)),
        { kind: "resume", server: G1, atMs: 20_000 },
      ],
    ],
  ])("after it %s at %i s", (why, since, events) => {
    expect(violationIn([...events, at(since * 1_000 + 1_100, fire(G1))])).toBeUndefined();
    for (const last of [fire(G1), { ...DELIVER, call: 9 }, { kind: "end" } as const])
      expect(violationIn([...events, at(since * 1_000 + 1_101, last), crash(G1)])).toMatchObject({
        what: `S1 ${why} at ${since}.000 s, but C0's S.put({}) is still waiting there.`,
        servers: [G1],
        expected: "ErrWrongLeader or a result within 1000 ms",
        got: "nothing after 1101 ms",
      });
  });

  test.each<[string, TimedEventData[], string]>([
    ["it leads", [LEADS, DELIVER, { kind: "resume", server: G1 }], "S.put"],
    ["it becomes leader in time", [DELIVER, LEADS], "S.put"],
    ["it has replied", [DELIVER, { kind: "answer", server: G1, to: C0, call: 0, reply: "{}" }], "S.put"],
    ["it has crashed", [DELIVER, crash(G1)], "S.put"],
    ["it has restarted", [DELIVER, boot(G1)], "S.put"],
    ["the request is a duplicate", [{ ...DELIVER, copy: 1 }], "S.put"],
    ["the method is another", [DELIVER], "S.look"],
  ])("there is no limit if %s", (_, events, method) => {
    expect(violationIn([...events, at(60_000, fire(C0))], method)).toBeUndefined();
  });
});
