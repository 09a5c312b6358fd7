import { endOfEvent } from "../../base/platform/end-of-event";
import { programOf, raftWith, serverWith, throwsIn, worthOf } from "../../engine/runtime/lone-server.fixture";
import { LoadedProgram } from "../../engine/runtime/realm";
import { Randomness } from "../../engine/sim/random";
import { BranchLog, NEVER } from "../../run/branch-log";

/** The line in `raftWith` where the first member's body starts. */
const FIRST_LINE = 14;

/**
 * Calls a method with this body at 7 µs. Returns one string per branch: `+` if it ran, its kind, and its line in the
 * body.
 */
async function branchesOf(body: string): Promise<string[]> {
  const program = await programOf({ "raft.ts": raftWith(`requestVote(yes) {\n${body}\n}`) });
  const log = new BranchLog(new LoadedProgram(program));
  const realm = log.realm();
  const boot = { role: "raft", servers: 3, me: 0, dice: new Randomness(1).entropy(0, 1), maxRaftState: -1 };
  realm.deliver(0, ["boot", JSON.stringify(boot)]);
  realm.deliver(7, ["request", 1, "Raft.requestVote", "true"]);
  await endOfEvent();
  expect(throwsIn(realm.collect())).toEqual([]);
  realm.ended!();
  const times = log.times();
  const sign = (atUs: number): string => ({ 7: "+", [NEVER]: "-" })[atUs] ?? "?";
  return program.branches!.flatMap(({ kind, line }, i) =>
    line < FIRST_LINE ? [] : [`${sign(times[i])}${kind} ${line - FIRST_LINE + 1}`],
  );
}

test.each([
  ["if (yes)\nthis.a = 1;\nelse\nthis.a = 2;", ["+block 2", "-block 4"]],
  ["if (!yes) return;", ["-block 1", "+no else 1"]],
  ["if (yes) if (!yes) this.a = 1;", ["+block 1", "-block 1", "+no else 1", "-no else 1"]],
  ["if (yes) for (const x of [1]) if (!x) continue;", ["+block 1", "+block 1", "-block 1", "+no else 1", "-no else 1"]],
  ["return yes\n? 1\n: 2;", ["+operand 2", "-operand 3"]],
  ["this.a = yes || this.b;\nthis.c ??= yes && 1;", ["-operand 1", "+operand 2", "+operand 2"]],
  ["switch (yes) {\ncase 1:\ncase true: break;\ndefault: return;\n}", ["+block 3", "-block 4"]],
  ["try { this.a = 1; }\ncatch { this.a = 2; }", ["-block 2"]],
  ["[1].map(() => ({}));\n[].map(function () {});", ["+function 1", "-function 2"]],
])("%j records the branches %j", async (body, expected) => {
  expect(await branchesOf(body)).toEqual(expected);
});

test("only the submission's own code has branches", async () => {
  const { branches } = await programOf({ "raft.ts": raftWith("") });
  expect(branches!.map(({ file, line }) => `${file}:${line}`)).toEqual(
    [4, 8, 9, 10, 11, 12].map((n) => `raft.ts:${n}`),
  );
});

test("the statements after an early return belong to the false condition", async () => {
  const { branches } = await programOf({ "raft.ts": raftWith("f(a) {\nif (a)\nreturn;\nthis.b = 1;\n}") });
  expect(branches!.slice(-3).map(({ lines }) => lines)).toEqual([[13, 14], [15], [16]]);
});

test.each([
  ["(this.a || this.me).b()", "(this.a || this.me).b is not a function"],
  ["const { b } = this.a ?? this.c", "'(this.a ?? this.c)'"],
])("the error message for %s contains no instrumentation", async (code, quoted) => {
  const server = await serverWith(`requestVote() {\n${code}\n}`);
  expect(throwsIn(await server.request("Raft.requestVote"))[0]!.text).toContain(quoted);
});

test("an error after several instrumented branches keeps its column", async () => {
  const code = "if (!this.a) return this.a ? 1 : this.b || [1].map((x) => x.no.such);";
  const server = await serverWith(`requestVote() {\n${code}\n}`);
  const [{ frames }] = throwsIn(await server.request("Raft.requestVote"));
  expect(frames.map((frame) => /raft\.ts:14:(\d+)/.exec(frame)![1]).map(Number)).toEqual([
    code.indexOf("such") + 1,
    code.indexOf("map") + 1,
  ]);
});

test("a function keeps the name that an assignment gives it", async () => {
  expect(await worthOf("(() => { let f; f ??= () => 1; return f.name; })()")).toBe("f");
});
