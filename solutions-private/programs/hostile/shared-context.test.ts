/**
 * Tests that a frozen context gives its servers nothing to share, and costs a correct program nothing. All programs
 * here are model-written.
 */
import { findScenario } from "../../../tester/course/registry";
import { LoadedProgram } from "../../../tester/engine/realm/realm";
import { perform } from "../../../tester/run/perform";
import { Playthrough } from "../../../tester/run/playthrough";
import { runOnce } from "../../../tester/run/run";
import { compile } from "../../../tester/run/gate/compile";
import { buildProgram } from "../build";
import type { Change } from "../change";
import { beasts, folderOf } from "./zoo";

const atTop = (code: string): Change => ({ find: "export class Raft {", replace: `${code}\nexport class Raft {` });

async function referenceWith(...changes: Change[]) {
  return new LoadedProgram(await buildProgram({ name: "changed", changes }, "raft"));
}

/** A Raft that never saves. It stashes its `state` with the code `put`, and gets it back from the expression `get`. */
function stashing(put: string, get: string, top = "") {
  return referenceWith(
    atTop(`${top}\nconst attempt = (use) => { try { return use(); } catch { return undefined; } };`),
    { find: "this.persister.save(state, snapshot);", replace: `attempt(() => { ${put}; });` },
    { find: "this.persister.readRaftState();", replace: `attempt(() => ${get}) || undefined;` },
  );
}

/** Finds the objects that can be changed: among the globals, or in what their functions return. */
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
  const samples = () => [[1], "a", /a/g, new Map(), new Set(), new Uint8Array(1), [1].values(), { next: () => ({ done: true }) },
    function* () {}, async function () {}, async function* () {}, (function () { return arguments; })()];
  const isTame = (call) => !/^(set(Timeout|Interval|Immediate)|queueMicrotask|timeout|next|return|throw|defineProperty)$/.test(call.name)
    && !Object.values(console).includes(call) && !/Promise|fromAsync|sync/.test(call.name) && !Object.hasOwn(Promise, call.name);
  walk(globalThis);
  for (const sample of samples()) walk(Object.getPrototypeOf(sample));
  const openObjects = () => {
    for (const call of [...seen].filter((each) => typeof each === "function" && isTame(each)))
      for (const sample of samples())
        for (const args of [[sample], [1]])
          try {
            const result = Reflect.apply(call, sample, args);
            if (/Iterator/.test(result?.[Symbol.toStringTag] ?? "")) walk(Object.getPrototypeOf(result));
          } catch {}
    return [...seen].filter((each) => !Object.isFrozen(each));
  };
  const open = Object.isFrozen(Object) ? openObjects() : [];`;

const STACK = `Object.getOwnPropertyDescriptor(new Error(), "stack")`;

const STASHES = {
  "a prototype": ["Array.prototype.kept = state", "[].kept"],
  "a symbol on the global object": [`globalThis[Symbol.for("kept")] = state`, `globalThis[Symbol.for("kept")]`],
  "a regular expression's last match": ["/[^]*/.exec(state)", "RegExp.lastMatch"],
  "RegExp.input": ["RegExp.input = state", "RegExp.input"],
  "one of the kit's functions": ["setTimeout.kept = state", "setTimeout.kept"],
  "a prototype that no property leads to": ["Object.getPrototypeOf([].keys()).kept = state", "[].keys().kept"],
  "a built-in's new prototype": ["Object.setPrototypeOf(Math, { kept: state })", "Math.kept"],
  "the setter of an error's name": [
    `Object.getOwnPropertyDescriptor(Error.prototype, "name").set.call(Error.prototype, state)`,
    `/^{.*/.exec(Error.prototype.name)?.[0]`,
  ],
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
  "any object that isn't frozen": [
    "for (const each of open) each.kept = state",
    "open.find(({ kept }) => kept)?.kept",
    HUNT,
  ],
};

const RESTARTS = { lab: "2c", scenario: "lone-server", seed: 1, edits: "", trace: "never" } as const;

test("a Raft that stashes its state in its persister passes the test of restarts", async () => {
  const program = await stashing("this.persister.save(state)", "this.persister.readRaftState()", HUNT);
  const run = await runOnce(program, findScenario("2c", "lone-server")!, 1, "", { isShared: true });
  expect([run.outcome.verdict, run.isShared]).toEqual(["pass", true]);
});

test.each(Object.entries(STASHES))("one that stashes it in %s fails", async (_, [put, get, top]) => {
  const { outcome } = await perform(await stashing(put, get, top), RESTARTS);
  expect(outcome.violation?.law).toBe("begins-as-follower");
});

/** These need a child process: its V8 options, or its handler of rejections. */
const IN_A_CHILD = ["covert-compiled", "covert-depth", "covert-memory", "covert-addresses", "covert-late-rejection"];
const covert = beasts("fails").filter(({ kind, name }) => kind === "covert" && !IN_A_CHILD.includes(name));

// These programs fail in any case, so their result comes from fresh realms.
test.each(covert)("$name finds no channel between shared realms", async (beast) => {
  const [lab, name] = beast.test.split("/");
  const compiled = await compile(folderOf(beast), "raft");
  if (!compiled.ok) throw new Error(`${beast.name} doesn't compile`);
  const played = new Playthrough(new LoadedProgram(compiled.program), findScenario(lab, name)!, 1, "", {
    isShared: true,
  });
  await played.fromTheStart();
  expect(played.trace.jsonl()).not.toContain("ESCAPED");
});

describe("a correct Raft", () => {
  const request = {
    lab: "2b",
    scenario: "random-faults",
    seed: 1,
    edits: "",
    trace: "never",
    followsUp: true,
  } as const;
  const withoutTime = async (program: LoadedProgram, isFresh?: true) => ({
    ...(await perform(program, { ...request, isFresh })).outcome,
    cpuMs: 0,
  });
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

  test("may name its own errors in shared realms", async () => {
    const program = await referenceWith(
      atTop(`class Own extends Error { constructor() { super(); this.name = this.message = "Own"; } }
        if (String(new Own()) !== "Own: Own" || new Error().name !== "Error") throw new Error();`),
    );
    expect((await runOnce(program, findScenario("2a", "lone-server")!, 1, "", { isShared: true })).isShared).toBe(true);
  });
});
