/**
 * Tests that a frozen context gives its servers nothing to share, and costs a correct program nothing. All programs
 * here are model-written.
 */
import { inScratchFolder } from "../../../tester/base/platform/scratch-folder";
import { findScenario } from "../../../tester/course/registry";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { QUICK_FOLLOW_UPS } from "../../../tester/run/child/child-messages";
import { withPool } from "../../../tester/run/child/with-pool";
import { simulate } from "../../../tester/extra-runs/kinds";
import { runOnce } from "../../../tester/run/run-once";
import { compile } from "../../../tester/run/gate/compile";
import { buildProgram, writeProgram } from "../build";
import type { Change } from "../change";
import { beasts, folderOf } from "./zoo";

const atTop = (code: string): Change => ({
  find: "export class Raft {",
  replace: `${code}\nexport class Raft {`,
});

async function referenceWith(...changes: Change[]) {
  return new LoadedProgram(await buildProgram({ name: "changed", changes }, "raft"));
}

/**
 * Compiles the reference as for a debugger, so that the kit doesn't see it catch errors. An attacker may find a way.
 */
function uninstrumented(changes: Change[]): Promise<LoadedProgram> {
  return inScratchFolder(async (folder) => {
    writeProgram(folder, { name: "changed", changes });
    const compiled = await compile(folder, "raft", "raft", true);
    if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
    return new LoadedProgram(compiled.program);
  });
}

/** A Raft that never saves. It stashes its `state` with the code `put`, and gets it back from the expression `get`. */
function stashing(put: string, get: string, top = ""): Promise<LoadedProgram> {
  return uninstrumented([
    atTop(`${top}\nconst attempt = (use) => { try { return use(); } catch { return undefined; } };`),
    { find: "this.persister.save(state, snapshot);", replace: `attempt(() => { ${put}; });` },
    { find: "this.persister.readRaftState();", replace: `attempt(() => ${get}) || undefined;` },
  ]);
}

/**
 * Finds the objects that can be changed: among the globals and its constructor's arguments, or in what their
 * functions return.
 */
const HUNT = `
  const seen = new Set();
  const walk = (value) => {
    if (Object(value) !== value || seen.has(value)) return;
    seen.add(value);
    walk(Object.getPrototypeOf(value));
    for (const key of Reflect.ownKeys(value)) {
      const found = Object.getOwnPropertyDescriptor(value, key);
      [found.value, found.get, found.set].forEach(walk);
    }
  };
  const samples = () => [[1], "a", /a/g, new Map(), new Set(), new Date(0), new Error(), new Uint8Array(1), [1].values(), { next: () => ({ done: true }) },
    function* () {}, async function () {}, async function* () {}, (function () { return arguments; })()];
  const isTame = (call) => !/^(set(Timeout|Interval|Immediate)|queueMicrotask|timeout|next|return|throw|defineProperty)$/.test(call.name)
    && !Object.values(console).includes(call) && !/Promise|fromAsync|sync/.test(call.name) && !Object.hasOwn(Promise, call.name)
    && !Object.hasOwn(Reflect, call.name);
  walk(globalThis);
  for (const sample of samples()) walk(sample);
  const openObjects = (given) => {
    for (const call of [...seen].filter((each) => typeof each === "function" && isTame(each)))
      for (const sample of samples())
        for (const args of [[sample], [1]])
          try {
            const result = Reflect.apply(call, sample, args);
            if (Object.getPrototypeOf(result) !== sample) walk(Object.getPrototypeOf(result));
          } catch {}
    walk(given);
    return [...seen].filter((each) => !Object.isFrozen(each));
  };
  let open;`;

const HUNTER = [
  "for (const each of open) each.kept = state",
  "(open = openObjects([this.peers, this.persister, this.applyCh])).find(({ kept }) => kept)?.kept",
  HUNT,
] as const;

const STACK = `Object.getOwnPropertyDescriptor(new Error(), "stack")`;

const STASHES = {
  "a prototype": ["Array.prototype.kept = state", "[].kept"],
  "a symbol on the global object": [`globalThis[Symbol.for("kept")] = state`, `globalThis[Symbol.for("kept")]`],
  "a regular expression's last match": ["/[^]*/.exec(state)", "RegExp.lastMatch"],
  "RegExp.input": ["RegExp.input = state", "RegExp.input"],
  "one of the kit's functions": ["setTimeout.kept = state", "setTimeout.kept"],
  "a prototype that no property leads to": ["Object.getPrototypeOf([].keys()).kept = state", "[].keys().kept"],
  "a built-in's new prototype": ["Object.setPrototypeOf(Math, { kept: state })", "Math.kept"],
  "its applyCh's function": ["this.applyCh.send.kept = state", "this.applyCh.send.kept"],
  "the setter of an error's name": [
    `Object.getOwnPropertyDescriptor(Error.prototype, "name").set.call(Error.prototype, state)`,
    `/^{.*/.exec(Error.prototype.name)?.[0]`,
  ],
  "the getter of a stack": [`${STACK}.get.kept = state`, `${STACK}.get.kept`],
  "a built-in's hidden stack": [
    `attempt(() => Error.captureStackTrace(Math)); ${STACK}.set.call(Math, state)`,
    `${STACK}.get.call(Math)`,
  ],
  "a private field on a built-in": [
    "new Stamp(Math, state)",
    "Stamp.read(Math)",
    `class Stamp extends (class { constructor(on) { return on; } }) {
      #kept;
      constructor(on, kept) { super(on); this.#kept = kept; }
      static read = (on) => on.#kept;
    }`,
  ],
  "a template's strings": ["strings().kept = state", "strings().kept", "const strings = () => ((all) => all)`a`;"],
  "its own module": ["kept = state", "kept", "let kept;"],
  "any object that isn't frozen": HUNTER,
};

/** Plays a test in shared realms only, even if it fails there. */
async function playShared(program: LoadedProgram, test: string) {
  const [lab, name] = test.split("/");
  const played = await simulate(program, findScenario(lab, name)!, 1, "", { isShared: true });
  return played;
}

test("a Raft that stashes its state in its persister passes the test of restarts", async () => {
  const program = await stashing("this.persister.save(state)", "this.persister.readRaftState()");
  expect((await playShared(program, "2c/lone-server")).violation).toBeUndefined();
});

test.each(Object.entries(STASHES))("one that stashes it in %s fails", async (_, [put, get, top]) => {
  const { violation } = await playShared(await stashing(put, get, top), "2c/lone-server");
  expect(violation?.law).toBe("begins-as-follower");
});

test("a microtask from getState doesn't act in the next server's name", async () => {
  const find = "getState(): RaftState {";
  const program = await referenceWith({ find, replace: `${find} void Promise.resolve(this.me).then(console.log);` });
  await expect(playShared(program, "2a/initial-election")).rejects.toThrow("out of turn");
});

test("JSON that hides its depth from the realm is still refused", async () => {
  const deep = `Object.assign([], { toJSON: () => JSON.parse("[".repeat(101) + "]".repeat(101)) })`;
  const program = await referenceWith({
    find: "    this.readPersist();",
    replace: `void peers[0].call("Raft.getState", ${deep}); this.readPersist();`,
  });
  expect((await playShared(program, "2a/lone-server")).violation?.what).toContain("nested more than 100 levels");
});

/** These need a child process: its V8 options, or its handler of rejections. */
const IN_A_CHILD = ["covert-compiled", "covert-depth", "covert-memory", "covert-addresses", "covert-late-rejection"];
const covert = beasts("fails").filter(({ kind, name }) => kind === "covert" && !IN_A_CHILD.includes(name));

// These programs fail in any case, so their result comes from fresh realms.
test.each(covert)("$name finds no channel between shared realms", async (beast) => {
  const compiled = await compile(folderOf(beast), "raft");
  if (!compiled.ok) throw new Error(`${beast.name} doesn't compile`);
  const played = await playShared(new LoadedProgram(compiled.program), beast.test);
  expect(played.trace.jsonl()).not.toContain("ESCAPED");
});

test.each([
  "try { Math.random = () => 0.5; } catch {}",
  "(() => { try { Math.random = () => 0.5; } finally { return; } })();",
  "try { Array.prototype.last = 1; } catch {}",
  "try { delete Math.abs; } catch {}",
  "try { Object.getPrototypeOf(setTimeout(Object).unref()).note = 1; } catch {}",
  "try { Object.setPrototypeOf(Math, null); } catch {}",
  "try { Error.prototype.name = 'Own'; } catch {}",
  "try { console.log(RegExp.$1); } catch {}",
  `Reflect.set(Math, "random", () => 0.5);`,
  `Reflect.defineProperty(Array.prototype, "last", {});`,
  `(async () => { ({}).constructor = 1; })().catch(() => {});`,
  `(async () => { Math.cache = 1; })().then(undefined, () => {});`,
  `Promise.allSettled([(async () => { Math.cache = 1; })()]);`,
  `Promise.any([(async () => { Math.cache = 1; })(), 1]);`,
  `Promise.race([1, (async () => { Math.cache = 1; })()]);`,
])("a hidden write to a built-in ends a run in shared realms: %s", async (code) => {
  const { violation } = await playShared(await referenceWith(atTop(code)), "2a/lone-server");
  expect(violation?.what).toContain("tried to change a built-in");
});

test.each([
  `class Own extends SyntaxError { constructor() { super(); this.name = this.message = "Own"; } }
   if (String(new Own()) !== "Own: Own" || new SyntaxError().name !== "SyntaxError") throw new Error();`,
  `import { setTimeout as wait } from "node:timers/promises";
   wait(1, 0, { signal: AbortSignal.abort() }).then(undefined, (error) => { if (error.name !== "AbortError") throw error; });`,
  "try { [][0].term = [][0].term; } catch {} Promise.reject(new TypeError('no reply')).catch(() => {});",
  "try { JSON.parse('{'); } catch { Reflect.set({}, 'a', 1); } Promise.reject(new Error()).catch(() => {});",
  `import assert from "node:assert"; import { EventEmitter } from "node:events"; import "node:crypto";
   import "node:timers/promises"; assert.throws(() => assert.equal(1, 2)); new EventEmitter().on("a", () => {}).emit("a");
   console.log({ a: new Map() }, structuredClone(new Error()), new AbortController().signal);`,
  `import { inspect } from "node:util"; process.env.SEEN = inspect(process.env); if (process.env.SEEN !== "{}") throw new Error();
   { using timer = setTimeout(Object, 5).refresh(); } new EventTarget().dispatchEvent(new CustomEvent("a"));
   const late = new SuppressedError(1, 2); late.message = "own"; AbortSignal.any([AbortSignal.abort()]);`,
])("ordinary code passes in shared realms: %#", async (code) => {
  expect((await playShared(await referenceWith(atTop(code)), "2a/lone-server")).violation).toBeUndefined();
});

describe("a correct Raft", () => {
  const request = {
    lab: "2b",
    scenario: "random-faults",
    seed: 1,
    edits: "",
    trace: "never",
    followUpPlan: QUICK_FOLLOW_UPS,
  } as const;
  const withoutTime = async ({ program }: LoadedProgram, needsFreshRealms = false) => {
    const options = { jobs: 1, signal: new AbortController().signal, needsFreshRealms };
    return { ...(await withPool(program, options, (run) => run(request))).outcome, cpuMs: 0 };
  };
  const expected = referenceWith().then((reference) => withoutTime(reference, true));
  const asField = (code: string): Change => ({ find: "  private persist(", replace: `${code}\n  private persist(` });

  test.each([
    ["changes no built-in", []],
    ["adds a method to arrays", [atTop("Array.prototype.last = function () { return this.at(-1); }; [1].last();")]],
    ["reads the last match", [atTop(`/(a)/.exec("a"); if (RegExp.$1 !== "a") throw new Error();`)]],
    // Only a walk has a seventh server.
    [
      "changes a built-in only in a follow-up",
      [asField("rare = queueMicrotask(() => { if (this.me === 6) Math.rare = 1; });")],
    ],
  ])("that %s has the result that it has in fresh realms", async (_, changes) => {
    const outcome = await withoutTime(await referenceWith(...changes));
    expect(outcome).toMatchObject({ verdict: "pass", followUps: expect.any(Number) });
    expect(outcome).toEqual(await expected);
  });
});

test.each([
  ["a law's first failure", "return { term: this.currentTerm, isLeader: false };", [3, 0]],
  ["an error's first throw", "throw new Error();", [1, 0]],
])("%s is repeated in fresh realms", async (_, getState, counts) => {
  const program = await referenceWith({
    find: "getState(): RaftState {",
    replace: `getState(): RaftState {\n${getState}`,
  });
  const fresh = jest.spyOn(program, "realm");
  const made = [];
  for (const seed of [1, 2]) {
    fresh.mockClear();
    const { outcome } = await runOnce(program, findScenario("2a", "initial-election")!, seed, "", { isShared: true });
    expect(outcome.verdict).toBe("fail");
    made.push(fresh.mock.calls.length);
  }
  expect(made).toEqual(counts);
});
