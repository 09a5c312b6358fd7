import type { Violation } from "../../laws/violation";
import type { Explanation } from "../diagnosis";
import type { EventOf } from "../../engine/trace/event";
import { runEvent } from "../../engine/trace/run-event.fixture";
import { Trace } from "../../engine/trace/trace";
import { explainRun } from "./explain-service";

const CLERK = 3;
const UNMET = { kind: "unmet", demand: "operation", expected: "", got: "" } as const;

/** Builds a trace of key/value clients and the entries that servers apply. Each append is identified by its value. */
class ClientTrace {
  private readonly trace = new Trace();
  private calls = 0;
  private operations = 0;

  constructor(facts: EventOf<"run">["facts"] = {}) {
    const run = runEvent({ lab: "3a", role: "kv" });
    this.trace.record(0, { ...run, facts: { ...run.facts, ...facts } });
    for (const server of [0, 1, 2]) this.trace.record(0, { kind: "boot", server, incarnation: 1 });
  }

  /** Records an append that is applied at `index` and acknowledged. */
  append(index: number, value: string): void {
    this.write("append", value, () => this.apply(index, value));
  }

  /** Records a write that returns after `meanwhile` has run. */
  write(op: "put" | "append", value: string, meanwhile: () => void): void {
    const operation = this.invoke(op, value);
    meanwhile();
    this.trace.record(this.now, { kind: "ok", server: CLERK, operation });
  }

  apply(index: number, value: string, op?: string): void {
    const command = JSON.stringify({ op, key: "k", value });
    for (const server of [0, 1]) this.trace.record(this.now, { kind: "apply", server, index, command });
  }

  applyAtOnce(...indexes: number[]): void {
    for (const index of indexes) this.trace.record(this.now, { kind: "apply", server: 0, index, command: "0" });
  }

  lead(server: number, isLeader: boolean, term = 1): void {
    this.trace.record(this.now, { kind: "state", server, term, isLeader });
  }

  /** S0 receives a request, runs `meanwhile` and replies. It replies in a later turn unless `isAtOnce` is set. */
  serveRequest(reply: object, meanwhile: () => void, isAtOnce = false): void {
    const call = this.calls++;
    this.trace.record(this.now, { kind: "send", server: CLERK, to: 0, call, method: "KV.write", args: "{}" });
    const atUs = this.now;
    this.trace.record(atUs, { kind: "deliver", server: 0, from: CLERK, call, copy: 0 });
    if (!isAtOnce) this.trace.record(this.now, { kind: "fire", server: 0, timer: 1 });
    meanwhile();
    const answer = { kind: "answer", server: 0, to: CLERK, call, reply: JSON.stringify(reply) } as const;
    this.trace.record(isAtOnce ? atUs : this.now, answer);
    this.trace.record(this.now, { kind: "return", server: CLERK, from: 0, call });
  }

  sends(args: object): void {
    const request = { call: this.calls++, method: "KV.write", args: JSON.stringify(args) };
    this.trace.record(this.now, { kind: "send", server: CLERK, to: 0, ...request });
  }

  save(value: string): void {
    this.trace.record(this.now, { kind: "save", server: 0, state: JSON.stringify({ log: [value] }), sizeBytes: 1 });
  }

  /** Records a get to which server `from` replies. */
  get(from: number, value: string): void {
    const operation = this.invoke("get");
    const call = this.calls++;
    this.trace.record(this.now, { kind: "send", server: CLERK, to: from, call, method: "KV.get", args: "{}" });
    this.trace.record(this.now, { kind: "deliver", server: from, from: CLERK, call, copy: 0 });
    this.trace.record(this.now, { kind: "answer", server: from, to: CLERK, call, reply: JSON.stringify({ value }) });
    this.trace.record(this.now, { kind: "return", server: CLERK, from, call });
    this.trace.record(this.now, { kind: "ok", server: CLERK, operation, value });
  }

  /** A follower rejects an append. The leader applies it, but doesn't reply for four seconds. */
  waits(): void {
    this.trace.record(this.now, { kind: "state", server: 0, term: 1, isLeader: true });
    this.invoke("append", "late");
    const [refused, open] = [1, 0].map((to) => {
      const call = this.calls++;
      this.trace.record(this.now, { kind: "send", server: CLERK, to, call, method: "KV.append", args: "{}" });
      this.trace.record(this.now, { kind: "deliver", server: to, from: CLERK, call, copy: 0 });
      return call;
    });
    this.trace.record(this.now, { kind: "answer", server: 1, to: CLERK, call: refused, reply: "{}" });
    this.trace.record(this.now, { kind: "return", server: CLERK, from: 1, call: refused });
    this.trace.record(this.now, { kind: "apply", server: 0, index: 1, command: '{"value":"late"}' });
    this.trace.record(this.now + 4_000_000, { kind: "step", text: `call ${open} is still open` });
  }

  /** The leader applies a get, but doesn't reply for four seconds. */
  waitsForGet(): void {
    this.invoke("get");
    const call = this.calls++;
    this.trace.record(this.now, { kind: "send", server: CLERK, to: 0, call, method: "KV.get", args: '{"key":"k"}' });
    this.trace.record(this.now, { kind: "deliver", server: 0, from: CLERK, call, copy: 0 });
    this.trace.record(this.now, { kind: "apply", server: 0, index: 1, command: '{"get":"k"}' });
    this.trace.record(this.now + 4_000_000, { kind: "step", text: `call ${call} is still open` });
  }

  /** Records a get that the leader rejects `times` times. */
  refusedGet(times: number, reply = {}): void {
    this.invoke("get");
    for (let i = 0; i < times; i++) this.serveRequest(reply, () => undefined, true);
  }

  /** Records a get that tries these servers in turn, four times, and receives no reply for nine seconds. */
  unansweredGet(...servers: number[]): void {
    this.invoke("get");
    for (const to of [...servers, ...servers, ...servers, ...servers]) {
      const call = this.calls++;
      const method = to === 2 ? "Store.query" : "KV.get";
      this.trace.record(this.now, { kind: "send", server: CLERK, to, call, method, args: "{}" });
      this.trace.record(this.now, { kind: "deliver", server: to, from: CLERK, call, copy: 0 });
    }
    this.trace.record(this.now + 9_000_000, { kind: "step", text: "no answer has come" });
  }

  /** Records a get that goes through the log, and completes when it is applied. */
  getFromLog(index: number, value: string): void {
    const operation = this.invoke("get");
    this.serveRequest({ value }, () =>
      this.trace.record(this.now, { kind: "apply", server: 0, index, command: '["get","k"]' }),
    );
    this.trace.record(this.now, { kind: "ok", server: CLERK, operation, value });
  }

  listRules(law = "linearizable"): string[] {
    return this.diagnosis(law).broken.map(({ rule }) => rule);
  }

  /** Returns the text of the first finding. */
  describeFirst(law = "linearizable"): string | undefined {
    return this.diagnosis(law).broken[0]?.what;
  }

  facts(law = "linearizable"): string[] {
    return this.diagnosis(law).facts!.map(({ text }) => text);
  }

  /** Explains a lab's own law about a stuck operation, which names only the clerk. The demand also names `owing`. */
  stuckIn(...owing: number[]): Explanation {
    return this.diagnosis("operations-end", owing);
  }

  private diagnosis(law: string, owing: number[] = []): Explanation {
    const overrun = { kind: "overrun", server: 0, budget: "events", limit: 200_000, unit: "", hint: "" } as const;
    if (law === "budget") this.trace.record(this.trace.events.at(-1)!.atUs, overrun);
    if (law.startsWith("operation"))
      this.trace.record(this.trace.events.at(-1)!.atUs, { ...UNMET, servers: [CLERK, ...owing] });
    const { n, atUs } = this.trace.events.at(-1)!;
    const words = { title: "", source: "", what: 'a read of "k" is wrong', expected: "", got: "", often: "" };
    const violation: Violation = { law, n, atUs, servers: [CLERK], frames: [], ...words };
    return explainRun(this.trace.events, violation);
  }

  private get now(): number {
    return this.trace.events.length * 1_000;
  }

  private invoke(op: "put" | "append" | "get", value?: string): number {
    const operation = this.operations++;
    this.trace.record(this.now, { kind: "invoke", server: CLERK, operation, op, key: "k", value });
    return operation;
  }
}

test("a stale read's hint names the write that it missed", () => {
  const clients = new ClientTrace();
  clients.append(1, "(one)");
  clients.get(2, "");
  expect(clients.listRules()).toEqual(["reads-see-all-writes"]);
  expect(clients.describeFirst()).toBe(
    'S2 replies to the get when it has applied only up to index 0, although C0\'s append of "(one)" is at index 1',
  );
});

test("an applied write that is missing from a reply is reported as a fact, without guessing a rule", () => {
  const clients = new ClientTrace();
  clients.append(1, "(one)");
  clients.append(2, "(two)");
  clients.get(1, "(two)");
  expect(clients.listRules()).toEqual([]);
  expect(clients.facts()).toEqual([
    'S1 applied C0\'s append of "(one)" at index 1, but its later reply to the get left that write out.',
    'S1 applied no entry between receiving C0\'s get of "k" and replying to it.',
  ]);
});

test.each([
  ["(two)", [`S1 applied C0's put of "(two)" at index 2, but its later reply to the get left that write out.`]],
  ["", []],
])("a write isn't said to be left out if a put of %j has replaced it", (value, facts) => {
  const clients = new ClientTrace();
  clients.append(1, "(one)");
  clients.write("put", value, () => clients.apply(2, value));
  clients.get(1, "(other)");
  expect(clients.facts().filter((text) => text.includes("left that write out"))).toEqual(facts);
});

test("reports a leader that applies a write but doesn't reply", () => {
  const clients = new ClientTrace();
  clients.waits();
  expect(clients.facts("operation")[0]).toMatch(/^S0 left C0's request unanswered/);
});

test("reports a leader that applies an entry with a get's key but doesn't reply", () => {
  const clients = new ClientTrace();
  clients.lead(0, true);
  clients.waitsForGet();
  expect(clients.facts("operation")).toEqual([
    expect.stringMatching(/^S0 left C0's request unanswered for 4\.002 s\. A matching entry was sent to its applyCh/),
  ]);
});

test("a clerk that got its answer too late isn't said to wait", () => {
  const clients = new ClientTrace();
  clients.lead(0, true);
  clients.write("put", "a", () => {
    for (let i = 0; i < 8; i++) clients.serveRequest({}, () => undefined, true);
  });
  expect(clients.facts("longest-wait")).toContainEqual(expect.stringMatching(/^C0's put took /));
});

test("reports a leader that repeatedly rejects a get", () => {
  const clients = new ClientTrace();
  clients.lead(0, true);
  clients.refusedGet(8);
  expect(clients.facts("operation")).toContain(
    "C0 waits for its get. S0 received 4 of C0's last 4 write requests as leader, applied 0 entries meanwhile, and last replied with {}.",
  );
});

test("the error in a long reply isn't cut off", () => {
  const clients = new ClientTrace();
  clients.lead(0, true);
  clients.refusedGet(8, { value: "", version: 0, leaderHint: 12, status: "ErrWrongGroup" });
  expect(clients.facts("operation").at(-1)).toMatch(/last replied with "ErrWrongGroup"\.$/);
});

describe("a get is stuck", () => {
  const GROUPS = [
    { name: "G1", servers: [0] },
    { name: "G2", servers: [1] },
    { name: "store", servers: [2], isPlain: true },
  ];
  const grouped = (): ClientTrace => new ClientTrace({ groups: GROUPS } as EventOf<"run">["facts"]);

  test.each([
    ["its own group replaces", new ClientTrace(), true],
    ["another group doesn't replace", grouped(), false],
  ])("a later leader of %s the leader that got the request", (_, clients, isReplaced) => {
    clients.lead(0, true);
    clients.lead(1, true, 2);
    clients.refusedGet(8);
    expect(clients.facts("operation").at(-1)!.endsWith(" S1 has replaced it as leader.")).toBe(isReplaced);
  });

  test("a leader's share of the requests leaves out those for another method", () => {
    const clients = grouped();
    clients.lead(0, true);
    clients.unansweredGet(0, 0, 2);
    expect(clients.facts("operation").at(-1)).toMatch(/ S0 received 4 of C0's last 4 get requests as leader/);
  });

  test("a client that polls one follower isn't told that it missed the leader", () => {
    const clients = grouped();
    clients.unansweredGet(0, 0);
    expect(clients.facts("operation").at(-1)).toBe(
      "C0 waits for its get. All 8 of its requests went to S0, which has applied up to index 0, and replied to none of them.",
    );
  });

  test("a client whose calls aren't traced isn't reported as making no calls", () => {
    const clients = new ClientTrace();
    clients.unansweredGet();
    expect(clients.facts("operation")).toContain("C0 sent no request to any server in this test after 0.004 s.");
  });

  test("neither layer is blamed, because Raft can get stuck without breaking a rule", () => {
    const clients = new ClientTrace({ tellsLayers: true });
    clients.lead(0, true);
    clients.unansweredGet(0);
    expect(clients.stuckIn().layer).toBe("Layer: the cause may be in the service or in Raft.");
  });

  test("the Raft of each group that owed progress is examined, and its facts name the run's servers and events", () => {
    const groups = [GROUPS[0], { name: "G2", servers: [1, 2] }];
    const clients = new ClientTrace({ groups } as EventOf<"run">["facts"]);
    clients.lead(0, true);
    clients.lead(1, true);
    clients.unansweredGet(1);
    expect(clients.stuckIn(0, 1, 2).facts![0]).toEqual({
      kind: "no-heartbeat",
      text: "S1, leader of term 1, has sent S2 nothing since 0.005 s.",
      nodes: [1, 2],
      at: [16, 5],
    });
  });
});

test("reports a clerk that contacts only one follower", () => {
  const clients = new ClientTrace();
  clients.refusedGet(8);
  expect(clients.facts("operation").at(-1)).toMatch(/^C0 waits for its get\. All 8 of its requests went to S0,/);
});

test.each([
  ["an append twice", "append", "(one)(two)(one)", " and takes effect more than once"],
  [
    "an append behind a later put",
    "put",
    "(two)(one)",
    `, before and after C0's put of "(two)", and a get reads "(two)(one)"`,
  ],
] as const)("a get shows %s", (_, op, value, seen) => {
  const clients = new ClientTrace();
  clients.append(1, "(one)");
  clients.write(op, "(two)", () => clients.apply(2, "(two)"));
  clients.apply(3, "(one)");
  clients.get(0, value);
  expect(clients.describeFirst()).toBe(`C0's append of "(one)" is in the log at indices 1 and 3${seen}`);
});

test("many copies of a write are counted, not listed", () => {
  const clients = new ClientTrace();
  clients.append(1, "(one)");
  for (const index of [2, 3, 4, 5]) clients.apply(index, "(one)");
  clients.get(0, "(one)(one)");
  expect(clients.describeFirst()).toContain("at 5 indices from 1 to 5 and");
});

test("detects a re-executed put that overwrites later writes", () => {
  const clients = new ClientTrace();
  clients.write("put", "(one)", () => clients.apply(1, "(one)"));
  clients.write("put", "(two)", () => clients.apply(2, "(two)"));
  clients.apply(3, "(one)");
  clients.get(0, "(one)");
  expect(clients.listRules()).toEqual(["operation-executed-once"]);
});

test("a value that is also a key doesn't count as re-executed by each get of that key", () => {
  const clients = new ClientTrace();
  clients.append(1, "k");
  clients.getFromLog(2, "kk");
  expect(clients.listRules()).not.toContain("operation-executed-once");
});

test("a value that is a substring of another doesn't count as a duplicate", () => {
  const clients = new ClientTrace();
  clients.append(1, " 1");
  clients.append(2, " 10");
  clients.append(3, " 2");
  clients.get(0, " 1 10");
  expect(clients.listRules()).not.toContain("operation-executed-once");
});

test("no early reply is reported if an entry without the write's value could be that write", () => {
  const clients = new ClientTrace();
  clients.lead(0, true);
  clients.write("append", "(one)", () => clients.serveRequest({ ok: true }, () => clients.apply(1, "")));
  clients.getFromLog(2, "");
  expect(clients.listRules()).toEqual([]);
});

describe("a write that no server has applied is reported as done", () => {
  const LAW = "answered-by-the-service";

  test("when something else is applied", () => {
    const clients = new ClientTrace();
    clients.lead(0, true);
    clients.write("append", "(one)", () => clients.serveRequest({ ok: true }, () => clients.apply(1, "(other)")));
    expect(clients.describeFirst(LAW)).toBe(
      'S0 replies to C0\'s append of "(one)" with {"ok":true} when it applies index 1, which doesn\'t contain that value',
    );
  });

  test("when several entries are applied, without a guess at which one caused the reply", () => {
    const clients = new ClientTrace();
    clients.lead(0, true);
    clients.write("append", "(one)", () => clients.serveRequest({ ok: true }, () => clients.applyAtOnce(1, 2)));
    expect(clients.describeFirst(LAW)).toContain("when it applies indices 1 to 2, none of which");
  });

  test("because it is mistaken for a duplicate", () => {
    const clients = new ClientTrace();
    clients.lead(0, true);
    clients.write("append", "(one)", () => clients.serveRequest({ ok: true }, () => clients.save("(one)")));
    clients.write("append", "(two)", () => clients.serveRequest({ ok: true }, () => undefined, true));
    expect(clients.listRules(LAW)).toEqual(["operation-executed-once"]);
  });

  test("because a server that rejects other requests mistakes it for a duplicate", () => {
    const clients = new ClientTrace();
    const nothing = (): void => undefined;
    clients.write("append", "(one)", () => {
      clients.serveRequest({ ok: false }, nothing, true);
      clients.lead(0, true);
      clients.serveRequest({ ok: true }, () => clients.save("(one)"));
    });
    clients.lead(0, false);
    clients.write("append", "(two)", () => clients.serveRequest({ ok: true }, nothing, true));
    expect(clients.listRules(LAW)).toEqual(["operation-executed-once"]);
  });

  test.each([
    [{ err: "ErrTimeout" }, "clerk-tries-on"],
    [{ status: "timed out" }, "clerk-tries-on"],
    [{ timeout: true }, "clerk-tries-on"],
    [{ err: "OK" }, "answered-when-applied"],
    [{ wrongLeader: false, timeout: false }, "answered-when-applied"],
  ])("when a leader replies %j: %s", (reply, rule) => {
    const clients = new ClientTrace();
    clients.lead(0, true);
    clients.write("append", "(one)", () => clients.serveRequest(reply, () => undefined));
    expect(clients.listRules(LAW)).toEqual([rule]);
    expect(clients.describeFirst(LAW)).toContain(JSON.stringify(reply));
  });

  test("by a deposed leader whose unusual reply claims success", () => {
    const clients = new ClientTrace();
    clients.lead(0, true);
    for (const value of ["(one)", "(two)"])
      clients.write("append", value, () => clients.serveRequest({ ok: true, value: "" }, () => undefined));
    clients.write("append", "(three)", () =>
      clients.serveRequest({ ok: true, value: "x" }, () => clients.lead(0, false)),
    );
    expect(clients.listRules(LAW)).toEqual(["answered-when-applied"]);
  });

  test("by its clerk, which misreads the reply of a deposed leader", () => {
    const clients = new ClientTrace();
    clients.lead(0, true);
    for (const value of ["(one)", "(two)"])
      clients.write("append", value, () => clients.serveRequest({ code: 0 }, () => undefined));
    clients.write("append", "(three)", () => clients.serveRequest({ code: 2 }, () => clients.lead(0, false)));
    expect(clients.listRules(LAW)).toEqual(["clerk-tries-on"]);
    expect(clients.describeFirst(LAW)).toBe('C0 stops retrying after S0 replies with {"code":2}');
  });
});

test.each([
  [1, [`C0's append of "a" and C0's append of "b" were both sent with {n: 1}.`]],
  [2, []],
])("a lost write with the label %i is compared with earlier writes", (n, facts) => {
  const clients = new ClientTrace();
  clients.write("append", "a", () => clients.sends({ value: "a", n: 1 }));
  clients.write("append", "b", () => clients.sends({ value: "b", n }));
  expect(clients.facts()).toEqual(facts);
});

test("a clerk that has been stuck for long is reported when a server exceeds a budget", () => {
  const clients = new ClientTrace();
  clients.unansweredGet(2);
  expect(clients.facts("budget")).toEqual([
    "C0 has waited for its get since 0.004 s. It has sent 4 requests for it, to S2. No server replied.",
  ]);
});

test("a clerk that retries without a pause is reported long before it is overdue", () => {
  const clients = new ClientTrace();
  clients.refusedGet(250, { isAbsent: true });
  expect(clients.facts("budget")[0]).toMatch(
    /^C0 .* 250 requests for it, to S0\. S0 last replied with {"isAbsent":true}/,
  );
});
