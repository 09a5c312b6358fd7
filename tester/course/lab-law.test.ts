/** Tests a lab part's own laws, and the errors for invalid definitions. */
import { lab, law, reliable, scenario } from "raftlab/kit";
import { programOf, raftWith } from "../engine/runtime/lone-server.fixture";
import { LoadedProgram } from "../engine/runtime/realm";
import type { Law } from "../laws/law";
import type { RunOutcome } from "../run/outcome";
import { runOnce } from "../run/run-once";
import { withAdded } from "./added";
import { fieldsFromPart } from "./lab-part";

const DATA = { points: 1, shows: [], servers: 1, network: reliable };
const idle = scenario("idle", DATA, ({ cluster }) => cluster.sleep(10));

async function outcomeWith(own: Law, term: number): Promise<RunOutcome> {
  const raft = raftWith(`getState() { return { term: ${term}, isLeader: true }; }`);
  const program = new LoadedProgram(await programOf({ "raft.ts": raft }, "raft"));
  const part = withAdded(lab({ title: "mine", scenarios: { idle }, laws: [own] }), { lab: "mine" });
  return (await runOnce(program, { ...idle, ...fieldsFromPart(part), lab: "mine", name: "idle" }, 1, "")).outcome;
}

test("a lab's law fails the run that breaks it, and no other", async () => {
  const oddTerms = law("Leaders have odd terms", { source: "Lecture 4", often: "a term is skipped." }, (run) => ({
    state: ({ server, term }) => (term % 2 === 0 ? `${run.nameOf(server)} leads term ${term}.` : undefined),
  }));
  expect((await outcomeWith(oddTerms, 1)).verdict).toBe("pass");
  expect((await outcomeWith(oddTerms, 2)).violation).toMatchObject({
    law: "leaders-have-odd-terms",
    title: "Leaders have odd terms",
    source: "Lecture 4",
    what: "S0 leads term 2.",
    servers: [0],
    often: "a term is skipped.",
  });
});

test("a law's id replaces the name that its title would give it", async () => {
  const retitled = law("A new title", { id: "the-old-title" }, () => ({ state: () => "It is broken." }));
  expect((await outcomeWith(retitled, 1)).violation).toMatchObject({ law: "the-old-title", title: "A new title" });
});

test.each([
  [() => JSON.parse("{") as never, /In the law "x", the state handler threw SyntaxError/],
  [() => true as never, /the state handler's return value must be a sentence, a finding or undefined, but is true\.$/],
  [() => ({ servers: [0] }) as never, /In a finding of the law "x", what must be a string, but is missing\.$/],
])("a buggy law gives no verdict (%#)", async (state, sentence) => {
  const wrong = law("x", {}, () => ({ state }));
  const { verdict, reason } = await outcomeWith(wrong, 1);
  expect(verdict).toBe("unknown");
  expect(reason).toMatch(sentence);
  expect(reason).toContain("labs/mine/lab.ts");
});

function oops(): never {
  throw new Error("oops");
}

test.each<[string, Parameters<typeof law>[2], string]>([
  ["when it is created", oops, 'The law "x" threw Error: oops'],
  ["at a server's event", () => ({ boot: oops }), "the boot handler threw"],
  ["at a step of a scenario that has missed a mark", () => ({ fault: oops }), "the fault handler threw"],
  ["at the end", () => ({ end: oops }), "the end handler threw"],
  ["in an async handler", () => ({ end: (async () => oops()) as never }), "the end handler must not be async"],
])("a law that throws %s gives no verdict, and its file is named", async (_, watch, words) => {
  const missing = scenario("missing", DATA, async ({ cluster }) => {
    cluster.mark("never", false);
    cluster.heal();
  });
  const part = withAdded(lab({ title: "mine" }), { lab: "mine", laws: { own: law("x", {}, watch) } });
  const program = new LoadedProgram(await programOf({ "raft.ts": raftWith("") }, "raft"));
  const { outcome } = await runOnce(
    program,
    { ...missing, ...fieldsFromPart(part), lab: "mine", name: "missing" },
    1,
    "",
  );
  expect(outcome.verdict).toBe("unknown");
  expect(outcome.reason).toContain("a law of the course (labs/mine/laws/own.ts)");
  expect(outcome.reason).toContain(words);
});

test.each([
  [
    () => law("x", {}, () => ({ aply() {} }) as never),
    `In the law "x", "aply" isn't a kind of event. Did you mean apply?`,
  ],
  [() => law("x", {}, undefined as never), `In the law "x", the third argument must be a function, but is missing.`],
  [() => law("x", { id: "My law" }, () => ({})), `id must be made of lowercase letters, digits and hyphens`],
  [() => lab({} as never), "In a lab, title must be a non-empty string, but is missing."],
  [() => lab({ title: "x", dependOn: [] } as never), `"dependOn" isn't a known field. Did you mean dependsOn?`],
  [() => lab({ title: "x", scenarios: { myTest: idle } }), `lowercase letters, digits and hyphens, but is "myTest".`],
  [
    () => lab({ title: "x", laws: [idle as never] }),
    "laws must be a list of laws made with law(), but is [an object].",
  ],
  [() => scenario("x", { ...DATA, servers: 0 }, idle.body), "servers must be a whole number of at least 1, but is 0."],
  [
    () => scenario("x", { ...DATA, shows: ["fun" as never] }, idle.body),
    "shows must be a list of values from election, ",
  ],
])("an invalid definition gives a one-line error (%#)", (define, sentence) => {
  expect(define).toThrow(sentence);
});

test.each(["that", "atMost"] as const)("a failed %s() names its law, and the trace stays the same", async (verb) => {
  const named = law("Named", {}, () => ({ unmet: (event) => (event.law === "named" ? "It failed." : undefined) }));
  const program = new LoadedProgram(await programOf({ "raft.ts": raftWith("") }, "raft"));
  const runWith = (chosen?: Law): ReturnType<typeof runOnce> => {
    const failing = scenario("failing", DATA, async ({ demands }) =>
      verb === "that" ? demands.that(false, "a", "b", chosen) : demands.atMost(0, 1, "a", "b", chosen),
    );
    const part = lab({ title: "mine", scenarios: { failing }, laws: [named] });
    return runOnce(program, { ...failing, ...fieldsFromPart(part), lab: "mine", name: "failing" }, 1, "");
  };
  const plain = await runWith();
  const chosen = await runWith(named);
  expect(plain.outcome.violation?.law).toBe(verb === "that" ? "own" : "traffic");
  expect(chosen.outcome.violation?.law).toBe("named");
  expect(chosen.trace.jsonl()).toBe(plain.trace.jsonl());
});
