/** Tests groups, unreplicated servers and non-clerk clients, with a toy service. */
import { scenario, type ScenarioContext, type ScenarioData } from "../course/scenario";
import { fieldsFromPart, lab } from "../course/lab-part";
import { service } from "../course/service";
import { duplicating, reliable } from "../engine/net/profile";
import { LoadedProgram } from "../engine/runtime/realm";
import { Trace } from "../engine/trace/trace";
import { protocolOf } from "../protocols/protocols";
import { compile } from "../submission/compiler/compile";
import { MemoryTree } from "../submission/memory-tree";
import { runOnce, type Run } from "./run-once";

const toy = service({
  name: "toy",
  server: { file: "toy/member.ts", className: "Member" },
  clerk: { file: "toy/clients.ts", className: "Asker" },
  operations: { who: { takes: { name: "string" }, returns: "Json" } },
  hasGroups: true,
  otherServers: { tally: { file: "toy/member.ts", className: "Tally", isPlain: true } },
  otherClients: {
    adder: { file: "toy/clients.ts", className: "Adder", operations: { add: { takes: { method: "string" } } } },
  },
  neverTwice: ["Tally.once"],
  model: { initial: 0, step: (state) => ({ state }), isUncertain: () => true },
});

const FILES = {
  "toy/member.ts": `
    export class Tally { once() {} twice() {} }
    export class Member {
      raft = { start() {}, kill() {}, getState: () => ({ term: 1, isLeader: this.isUsurper }) };
      isUsurper = false;
      constructor(private peers, private me, _disk, _limit, private group) {}
      who(name) { this.isUsurper ||= name === "S5"; return [this.group, this.me, this.peers.length]; }
      kill() {}
    }`,
  "toy/clients.ts": `
    export class Asker {
      constructor(_first, private connect) {}
      who(name) { return this.connect(name).call("Member.who", name); }
    }
    export class Adder {
      constructor(private first) {}
      async add(method) { for (let i = 0; i < 30; i++) await this.first[0].call("Tally." + method, null); }
    }`,
};

const GROUPS = [
  { name: "sums", size: 1, runs: "tally" },
  { name: "A", size: 2 },
  { name: "B", size: 3 },
];

async function play(
  body: (context: ScenarioContext) => Promise<unknown>,
  data: Partial<ScenarioData> = {},
): Promise<Run> {
  const compiled = await compile(new MemoryTree(FILES), toy.interface, protocolOf("raft"));
  if (!compiled.ok) throw new Error(compiled.problems[0].text);
  const definition = scenario(
    "toy",
    { points: 0, shows: [], servers: 6, groups: GROUPS, network: reliable, ...data },
    async (context) => void (await body(context)),
  );
  return runOnce(
    new LoadedProgram(compiled.program),
    { ...definition, ...fieldsFromPart(lab({ title: "toy", service: toy })), lab: "toy", name: "toy" },
    1,
    "",
  );
}

test("a server knows its group and its index in it, and a client reaches it by name", async () => {
  const answers: unknown[] = [];
  const { outcome, trace } = await play(async ({ clients, groups }) => {
    const clerk = await clients.clerk();
    for (const name of ["S2", "S3"]) answers.push(await clerk.ask("who", name));
    groups.assign("B has x", { B: ["x"] });
  });
  expect([outcome.verdict, ...answers]).toEqual(["pass", ["A", 1, 2], ["B", 0, 3]]);
  expect(Trace.parse(trace.jsonl()).hash()).toBe(outcome.traceHash);
});

test("connecting to an unknown server name is a submission error", async () => {
  const { outcome } = await play(async ({ clients }) => (await clients.clerk()).ask("who", "S6"));
  expect(outcome.violation?.what).toContain('connect needs the name of a server, from "S0" to "S5", but got "S6"');
});

test("laws are checked per group, and violations use the run's global server names", async () => {
  const { outcome } = await play(async ({ clients }) => (await clients.clerk()).ask("who", "S5"));
  expect(outcome.violation).toMatchObject({
    servers: [5],
    what: "In group B: S5 leads term 1, but no majority has elected it.",
  });
  expect(outcome.violation?.expected).toContain("1 of the 2 other servers");
});

test.each([
  ["once", false],
  ["twice", true],
])("the network duplicates requests to %s: %s", async (method, isDuplicated) => {
  const { trace } = await play(
    async ({ clients, cluster }) => {
      const { seen } = cluster.capture({ part: "request" });
      await (await clients.other("adder")).ask("add", method);
      await cluster.deliverAgain(seen, { thenWaitMs: 500 });
    },
    { network: duplicating },
  );
  expect(trace.events.some((event) => event.kind === "deliver" && event.copy > 0)).toBe(isDuplicated);
});

test("a client crashes in the middle of an operation, and its last request still arrives", async () => {
  const { outcome, trace } = await play(async ({ clients, cluster, groups }) => {
    const adder = await clients.other("adder");
    let left = 3;
    cluster.crashWithin(adder.id, (effects) => (--left === 0 ? effects.length : undefined));
    void adder.ask("add", "once");
    await groups.answer([adder], { by: ["sums"] });
    await cluster.sleep(100);
  });
  expect(outcome.verdict).toBe("pass");
  expect(trace.events.filter(({ kind }) => ["deliver", "crash", "ok"].includes(kind)).map(({ kind }) => kind)).toEqual([
    "deliver",
    "deliver",
    "crash",
    "deliver",
  ]);
});

test("a demand on one group names only its servers", async () => {
  const { outcome } = await play(({ groups }) => groups.demands("A").leader());
  expect(outcome.violation).toMatchObject({ law: "leader", servers: [1, 2] });
});

test("the sizes of the groups must add up", async () => {
  await expect(play(() => Promise.resolve(), { servers: 7 })).rejects.toThrow(
    "servers must be 6, the sum of the groups' sizes",
  );
});
