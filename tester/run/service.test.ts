/**
 * Tests the interface of clerks, key/value servers and snapshots (docs/students/interface.md) with real submissions.
 */
import { reliable } from "../engine/net/profile";
import { programOf, raftWith } from "../engine/runtime/lone-server.fixture";
import type { Role } from "../submission/compiler/compile";
import { LoadedProgram } from "../engine/runtime/realm";
import { fieldsFromPart } from "../course/lab-part";
import { labPart } from "../course/registry";
import { scenario, type Scenario, type ScenarioData } from "../course/scenario";
import type { EventOf, EventData } from "../engine/trace/event";
import { runOnce } from "./run-once";

/** Builds an ad hoc scenario, with one server by default. */
const makeScenario = (
  { lab = "3a", ...data }: Partial<ScenarioData & { lab: string }>,
  body: Scenario["body"],
): Scenario => ({
  ...scenario("a test", { points: 1, shows: [], servers: 1, network: reliable, ...data }, body),
  ...fieldsFromPart(labPart(lab)),
  lab,
  name: "a-story",
});

interface Played {
  verdict: string;
  what: string | undefined;
  /** The printed lines, each with its node's number. */
  printed: string[];
  events<K extends EventData["kind"]>(kind: K): EventOf<K>[];
}

async function play(files: Record<string, string>, definition: Scenario, role: Role = "kv"): Promise<Played> {
  const { outcome, trace } = await runOnce(new LoadedProgram(await programOf(files, role)), definition, 1, "");
  const events = <K extends EventData["kind"]>(kind: K): EventOf<K>[] =>
    trace.events.filter((event) => event.kind === kind) as EventOf<K>[];
  const printed = events("log").map(({ server, text }) => `${server}: ${text}`);
  return { verdict: outcome.verdict, what: outcome.violation?.what, printed, events };
}

/** Returns a single-server, in-memory key/value service. */
function service(server = "", client = "", raft = ""): Record<string, string> {
  return {
    "raft.ts": raftWith(`getState() { return { term: 1, isLeader: this.peers.length === 1 }; } ${raft}`),
    "server.ts": `import { ApplyChannel } from "raftlab";
      import { Raft } from "./raft";
      let boots = 0;
      export class KVServer {
        constructor(servers, me, persister, maxRaftState) {
          Object.assign(this, { servers, me, persister, maxRaftState, store: {}, applyCh: new ApplyChannel() });
          this.raft = new Raft(servers, me, persister, this.applyCh);
          this.begin?.(++boots);
        }
        do({ op, key, value }) {
          const before = this.store[key] ?? "";
          if (op === "get") return before;
          this.store[key] = op === "put" ? value : before + value;
          this.applied = (this.applied ?? 0) + 1;
          this.applyCh.send({ index: this.applied, command: [op, key, value] });
          return before;
        }
        kill() {}
        ${server}
      }`,
    "client.ts": `let operations = 0;
      export class Clerk {
        constructor(servers) { this.servers = servers; this.began?.(); }
        async ask(op, key, value) {
          operations++;
          for (let i = 0; ; i++) {
            const reply = await this.servers[i % this.servers.length].call("KVServer.do", { op, key, value });
            if (reply !== undefined) return reply;
          }
        }
        get(key) { return this.ask("get", key); }
        put(key, value) { return this.ask("put", key, value); }
        append(key, value) { return this.ask("append", key, value); }
        ${client}
      }`,
  };
}

test("an unwritten key reads as empty, appending to it acts as a put, and put replaces", async () => {
  const read: string[] = [];
  const { verdict } = await play(
    service(),
    makeScenario({}, async ({ clients }) => {
      const clerk = await clients.clerk();
      read.push(await clients.get(clerk, "k"));
      await clients.append(clerk, "k", "a");
      await clients.append(clerk, "k", "b");
      read.push(await clients.get(clerk, "k"));
      await clients.put(clerk, "k", "c");
      read.push(await clients.get(clerk, "k"));
    }),
  );
  expect({ verdict, read }).toEqual({ verdict: "pass", read: ["", "ab", "c"] });
});

test("each clerk and server has its own globals, modules and random numbers, even after a restart", async () => {
  const says = (who: string): string => `console.log("${who}", ++count, Math.random())`;
  const files = service(`begin() { ${says("server")}; }`, `began() { ${says("clerk")}; }`);
  const counting = Object.fromEntries(Object.entries(files).map(([name, text]) => [name, `let count = 0;\n${text}`]));
  const { printed } = await play(
    counting,
    makeScenario({ servers: 2 }, async ({ cluster, clients }) => {
      await clients.several(2);
      cluster.crash(0);
      await cluster.restart(0);
    }),
  );
  expect(printed.map((line) => line.replace(/ 0\.\d+$/, "")).sort()).toEqual(
    ["0: server 1", "0: server 1", "1: server 1", "2: clerk 1", "3: clerk 1"].sort(),
  );
  expect(new Set(printed.map((line) => line.split(" ")[3])).size).toBe(printed.length);
});

test("maxRaftState comes from the scenario and defaults to -1", async () => {
  const files = service("begin() { console.log(this.maxRaftState); }");
  const nothing = () => Promise.resolve();
  expect((await play(files, makeScenario({}, nothing))).printed).toEqual(["0: -1"]);
  expect((await play(files, makeScenario({ lab: "3b", maxRaftState: 1_000 }, nothing))).printed).toEqual(["0: 1000"]);
});

test("a call to a crashed server fails after a random delay of at most 100 ms", async () => {
  const client = `async ask() {
      const beganAt = performance.now();
      await this.servers[0].call("KVServer.do", {});
      console.log(Math.round(performance.now() - beganAt));
      return this.servers[1].call("KVServer.do", { op: "get", key: "k" });
    }`;
  const { printed } = await play(
    service("", client),
    makeScenario({ servers: 2 }, async ({ cluster, clients }) => {
      const clerk = await clients.clerk();
      cluster.crash(0);
      for (let i = 0; i < 30; i++) {
        void clerk.get("k");
        await cluster.waitUpTo(200, () => clerk.open === undefined);
      }
    }),
  );
  const tookMs = printed.map((line) => Number(line.split(" ")[1]));
  expect(tookMs).toHaveLength(30);
  expect(Math.max(...tookMs)).toBeLessThanOrEqual(100);
  expect(new Set(tookMs).size).toBeGreaterThan(15);
});

test("the trace records each operation's invocation and return in order", async () => {
  const { events } = await play(
    service(),
    makeScenario({}, async ({ clients }) => {
      const [one, other] = await clients.several(2);
      void one.put("k", "a");
      void other.get("k");
      await clients.answered();
    }),
  );
  expect(events("invoke").map(({ server, op }) => [server, op])).toEqual([
    [1, "put"],
    [2, "get"],
  ]);
  const asked = events("invoke");
  const answered = events("ok");
  expect(answered.map(({ operation }) => operation).sort()).toEqual(asked.map(({ operation }) => operation).sort());
  for (const { operation, n } of answered)
    expect(asked.find((each) => each.operation === operation)!.n).toBeLessThan(n);
});

test("messages sent on an ApplyChannel are recorded and checked against the apply laws", async () => {
  const sends = (index: number): string =>
    service(`begin() { this.applyCh.send({ index: ${index}, command: "x" }); }`)["server.ts"];
  const nothing = () => Promise.resolve();
  const right = await play({ ...service(), "server.ts": sends(1) }, makeScenario({}, nothing));
  expect(right.events("apply")).toMatchObject([{ server: 0, index: 1, command: '"x"' }]);
  expect(right.verdict).toBe("pass");
  expect((await play({ ...service(), "server.ts": sends(2) }, makeScenario({}, nothing))).what).toBe(
    "S0 skips an entry.",
  );
});

test("Raft RPCs are dispatched to kv.raft; constructor and kill can't be called", async () => {
  const client = (method: string): string =>
    `async get() { return JSON.stringify(await this.servers[0].call("${method}", 7)); }`;
  const asks = (method: string) =>
    play(
      service("", client(method)),
      makeScenario({}, async ({ clients }) => void (await clients.get(await clients.clerk(), "k"))),
    );
  expect((await asks("Raft.requestVote")).events("answer")).toMatchObject([{ reply: "7" }]);
  expect((await asks("KVServer.kill")).what).toContain("kill is no RPC");
  expect((await asks("Raft.constructor")).what).toContain("no public method constructor");
});

test("a clerk that throws or returns a non-string from get fails the run and is named", async () => {
  const asks = (client: string) =>
    play(
      service("", client),
      makeScenario({}, async ({ clients }) => void (await clients.get(await clients.clerk(), "k"))),
    );
  expect((await asks(`async get() { throw new Error("no more"); }`)).what).toBe("C0 threw Error: no more");
  expect((await asks(`async get() { return 5; }`)).what).toContain("Clerk.get must return a string");
});

test("snapshot is called as an event of its own, never from inside send", async () => {
  const members = `
    begin() { setTimeout(() => { this.sending = true; for (let i = 1; i <= 4; i++) this.applyCh.send({ index: i, command: i }); this.sending = false; }, 200); }
    snapshot(index, text) { console.log(index, this.sending); this.persister.save("", text); }`;
  const definition = makeScenario({ lab: "2d", snapshotEvery: 2 }, async ({ cluster, demands }) => {
    for (let i = 1; i <= 4; i++) await demands.tryAt(0, i);
    await cluster.sleep(300);
  });
  const { printed, events } = await play(
    { "raft.ts": raftWith(members + "start() { return { index: 1, term: 0, isLeader: false }; }") },
    definition,
    "raft",
  );
  expect(printed.sort()).toEqual(["0: 2 false", "0: 4 false"]);
  expect(events("save").map(({ snapshot }) => snapshot)).toEqual(events("snapshot").map(({ snapshot }) => snapshot));
});
