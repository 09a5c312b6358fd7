/** Tests services that are defined only through raftlab/kit, with names that the tester doesn't know. */
import { lab, reliable, scenario, service } from "raftlab/kit";
import { kitRoot } from "../base/kit-root";
import { DEMANDING, raftWith } from "../engine/runtime/lone-server.fixture";
import { LoadedProgram } from "../engine/runtime/realm";
import { Trace } from "../engine/trace/trace";
import { violationIn, type TimedEventData } from "../laws/made-trace.fixture";
import { runOnce } from "../run/run-once";
import { compile } from "../submission/compiler/compile";
import { MemoryTree } from "../submission/memory-tree";
import { Sources } from "../submission/sources";
import { findTypeErrors } from "../submission/type-check/type-errors";
import { fieldsFromPart } from "./lab-part";

const COUNTER = {
  name: "counter",
  server: { file: "tally.ts", className: "Tally" },
  clerk: { file: "teller.ts", className: "Teller" },
  operations: {
    add: { takes: { amount: "number", times: "number" }, returns: "{ total: number }", isWrite: true },
    total: { returns: "number" },
  },
  model: {
    initial: 0,
    step(state: number, op: string, args: readonly unknown[]) {
      if (op === "total") return { state, result: state };
      const total = state + Number(args[0]) * Number(args[1]);
      return { state: total, result: { total } };
    },
  },
};
const counter = service(COUNTER);

const counting = scenario(
  "counting",
  { points: 1, shows: ["service"], servers: 1, network: reliable },
  async ({ clients }) => {
    const [first, second] = await clients.several(2);
    const { total } = await clients.ask<{ total: number }>(first, "add", 2, 3);
    await clients.ask(second, "add", total, 1);
    await clients.ask(first, "total");
  },
);

/** A counter on a single server. `add` is the statement that updates it. */
function submission(add = "this.sum += amount * times;", total = "this.sum"): Record<string, string> {
  return {
    "raft.ts": raftWith("getState() { return { term: 1, isLeader: true }; }"),
    "parts/zero.ts": "export const ZERO = 0;",
    "tally.ts": `import { ApplyChannel } from "raftlab"; import { Raft } from "./raft"; import { ZERO } from "./parts/zero";
      export class Tally {
        sum = ZERO; index = 0; applyCh = new ApplyChannel();
        constructor(servers, me, persister) { this.raft = new Raft(servers, me, persister, this.applyCh); }
        add([amount, times]) { this.applyCh.send({ index: ++this.index, command: amount }); ${add} return this.sum; }
        read() { return ${total}; }
        kill() {}
      }`,
    "teller.ts": `export class Teller {
        constructor(private servers) {}
        async add(amount: number, times: number) { return { total: await this.servers[0].call("Tally.add", [amount, times]) }; }
        total() { return this.servers[0].call("Tally.read", null); }
      }`,
  };
}

async function playService(files: Record<string, string>, definition = counting): ReturnType<typeof runOnce> {
  const compiled = await compile(new MemoryTree(files), counter.interface, DEMANDING);
  if (!compiled.ok) throw new Error(compiled.problems[0].text);
  const test = {
    ...definition,
    ...fieldsFromPart(lab({ title: "a counter", service: counter })),
    lab: "c",
    name: "counting",
  };
  return runOnce(new LoadedProgram(compiled.program), test, 1, "");
}

test("a correct counter passes, and its trace holds the arguments and the results", async () => {
  const { outcome, trace } = await playService(submission());
  expect(outcome).toMatchObject({ verdict: "pass" });
  expect(trace.jsonl()).toContain('"op":"add","key":"","args":[6,1],"isWrite":true}');
  expect(trace.jsonl()).toContain('"operation":2,"reply":{"total":12}}');
  expect(Trace.parse(trace.jsonl()).hash()).toBe(outcome.traceHash);
});

test("a counter that forgets earlier writes breaks its model", async () => {
  expect((await playService(submission("this.sum = amount * times;"))).outcome.violation).toMatchObject({
    law: "linearizable",
    what: "No order of the operations on the service explains their results.",
    expected: `C1's add(6, 1) → {"total":12}`,
    got: `C1's add(6, 1) → {"total":6}`,
    evidence: [expect.stringContaining("C0  add(2, 3)"), expect.stringContaining("C1  add(6, 1)")],
  });
});

test("the contract names the service's own files, classes and operations", async () => {
  const { outcome } = await playService(submission(undefined, '"many"'));
  expect(outcome.violation?.what).toContain('Teller.total must return a number, but returned "many"');
  await expect(playService({ "raft.ts": "", "teller.ts": "" })).rejects.toThrow("There is no tally.ts in the");
  const wrong = scenario("wrong", counting, async ({ clients }) => void (await clients.clerk()).ask("add", 1));
  await expect(playService(submission(), wrong)).rejects.toThrow(
    "this scenario calls add(amount, times) with the wrong number of arguments: [1]",
  );
});

test("a clerk is type-checked against the operations, and a misspelled type is the course's error", () => {
  const teller = `export class Teller { async add(amount: string) { return { total: 1 }; } }`;
  const sources = new Sources(new MemoryTree({ "raft.ts": "", "tally.ts": "export {};", "teller.ts": teller }));
  const check = ({ interface: role } = counter) => findTypeErrors(sources, role, DEMANDING.replica, kitRoot());
  expect(check().contract.map(({ text }) => text)).toEqual([
    "tally.ts exports no class Tally",
    expect.stringContaining("Teller.add must be (amount: number, times: number) => Promise<{ total: number; }>, but"),
    "class Teller has no method total",
  ]);
  expect(check(service({ ...COUNTER, operations: { total: { returns: "nummer" } } })).fault).toMatch(
    /^In the service "counter", an operation has a type .*'nummer'/,
  );
});

describe("a store with versions", () => {
  const { law } = service({
    ...COUNTER,
    model: {
      initial: { version: 0 },
      partOf: (_, [key]) => key as string,
      step(state, op, [, version]) {
        if (op === "get") return { state, result: state.version };
        if (version !== state.version) return { state, result: "ErrVersion" };
        return { state: { version: version + 1 }, result: "OK" };
      },
      isUncertain: (result) => result === "ErrMaybe",
    },
  });
  const asked = (operation: number, op: string, args: unknown[], result: unknown): TimedEventData[] => [
    { kind: "invoke", server: 3, operation, op, key: "", args: JSON.stringify(args), isWrite: op === "put" },
    { kind: "ok", server: 3, operation, reply: JSON.stringify(result) },
  ];

  test.each([
    ["OK", "x", 1, undefined],
    ["OK", "x", 0, "linearizable"],
    ["OK", "y", 0, undefined],
    ["ErrVersion", "x", 0, "linearizable"],
    ["ErrMaybe", "x", 0, undefined],
    ["ErrMaybe", "x", 1, undefined],
    ["ErrMaybe", "x", 2, "linearizable"],
  ])("the first put of x returns %s, then %s has version %d; law broken: %s", (said, key, version, broken) => {
    const history = [...asked(1, "put", ["x", 0], said), ...asked(2, "get", [key], version)];
    expect(violationIn([...history, { kind: "end" }], [law], "versioned")?.law).toBe(broken);
  });
});

test.each([
  [{ name: "raft" }, 'and neither "raft" nor "clerk", but is "raft".'],
  [{ server: { file: "Tally.ts", className: "Tally" } }, 'must be a lowercase file name such as server.ts, but is "'],
  [{ operations: { add: { return: "number" } } }, `"return" isn't a known field. Did you mean returns?`],
  [{ model: { initial: 0 } }, 'In the model of the service "counter", step must be a function, but is missing.'],
])("an invalid definition gives a one-line error (%#)", (change, sentence) => {
  expect(() => service({ ...COUNTER, ...(change as object) })).toThrow(sentence);
});
