/**
 * Tests that a frozen context gives its servers nothing to share, and costs a correct program nothing. All programs
 * here are model-written.
 */
import { findScenario } from "../../../tester/course/registry";
import { LoadedProgram } from "../../../tester/engine/realm/realm";
import { withPool } from "../../../tester/run/child/with-pool";
import { Playthrough } from "../../../tester/run/playthrough";
import { compile } from "../../../tester/run/gate/compile";
import { buildProgram } from "../build";
import type { Change } from "../change";
import { atTop, HUNT, HUNTER, stashing } from "./shared-context.fixture";
import { beasts, folderOf } from "./zoo";

async function referenceWith(...changes: Change[]) {
  return new LoadedProgram(await buildProgram({ name: "changed", changes }, "raft"));
}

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
  "any object that isn't frozen": HUNTER,
};

/** Plays a test in shared realms only, even if it fails there. */
async function playShared(program: LoadedProgram, test: string) {
  const [lab, name] = test.split("/");
  const played = new Playthrough(program, findScenario(lab, name)!, 1, "", { isShared: true });
  await played.fromTheStart();
  return played;
}

test("a Raft that stashes its state in its persister passes the test of restarts", async () => {
  const program = await referenceWith(
    ...stashing("this.persister.save(state)", "this.persister.readRaftState()", HUNT),
  );
  expect((await playShared(program, "2c/lone-server")).violation).toBeUndefined();
});

test.each(Object.entries(STASHES))("one that stashes it in %s fails", async (_, [put, get, top]) => {
  const { violation } = await playShared(await referenceWith(...stashing(put, get, top)), "2c/lone-server");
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

describe("a correct Raft", () => {
  const request = {
    lab: "2b",
    scenario: "random-faults",
    seed: 1,
    edits: "",
    trace: "never",
    followsUp: true,
  } as const;
  const withoutTime = async ({ program }: LoadedProgram, isFresh = false) => {
    const options = { jobs: 1, signal: new AbortController().signal, isFresh };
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

  test("may name its own errors in shared realms", async () => {
    const program = await referenceWith(
      atTop(`class Own extends Error { constructor() { super(); this.name = this.message = "Own"; } }
        if (String(new Own()) !== "Own: Own" || new Error().name !== "Error") throw new Error();`),
    );
    expect((await playShared(program, "2a/lone-server")).violation).toBeUndefined();
  });
});
