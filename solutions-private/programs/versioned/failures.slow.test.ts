/** Tests the sharded store's failure messages, and that they reveal nothing about a Raft that the grader supplies. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { inScratchFolder } from "../../../tester/base/platform/scratch-folder";
import { findScenario } from "../../../tester/course/registry";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { explain } from "../../../tester/explain/explain";
import { brokenRules } from "../../../tester/explain/explainers";
import { buildPlanFromOptions, loadSubstituteReplica } from "../../../tester/grade/class/plan-options";
import { stageSubmission } from "../../../tester/grade/candidate/stage";
import { renderFailure } from "../../../tester/report/failure";
import { createPaint } from "../../../tester/report/terminal/paint";
import { compile } from "../../../tester/run/gate/compile";
import { runOnce } from "../../../tester/run/run-once";
import type { Program } from "../../../tester/engine/runtime/program";
import { buildProgram, writeProgram } from "../build";
import { versionedBank } from "./bank";
import { inFile } from "./program";
import { sampled } from "../../../tester/dev/sample.fixture";

const RAFT = join(kitRoot(), "solutions-private", "reference", "raft.ts");

/** Returns the text of a run's failure, or `""` if it passes. */
async function failureIn(program: Program, test: string, impl = "starter"): Promise<string> {
  const [lab, name] = test.split("/");
  const { outcome, trace } = await runOnce(new LoadedProgram(program), findScenario(lab, name)!, 1, "");
  const account = explain({ shown: outcome, trace: trace.jsonl() });
  return outcome.verdict === "pass" ? "" : renderFailure(account, { impl, paint: createPaint(false), width: Infinity });
}

test("a run that ends right after a get served without a log entry still passes", async () => {
  const readsAtOnce = versionedBank.mutants.find(({ name }) => name === "leader-reads-from-memory")!;
  expect(await failureIn(await buildProgram(readsAtOnce, "sharded"), "5a/first-config")).toBe("");
});

sampled(test, 3).each([
  [
    "frozen-shard-is-read",
    "5a/frozen-shard",
    /served a get of "k\d+" from shard \d+, which G1 had frozen for configuration 2/,
  ],
  [
    "doubt-stays-at-the-old-group",
    "5a/lost-reply-then-move",
    /put\("k\d+".* ErrVersion.*in shard \d+, which configuration 3 gives to G2[^]*OK, reply (lost|held)/,
  ],
  [
    "late-delete-is-obeyed",
    "5a/late-delete",
    /G1 accepted the delete of shard \d+ for configuration 3, but it had already seen configuration 4[^]*s  C0: delete shard[^]*net: a copy of C0's delete of shard/,
  ],
  [
    "clerk-stays-with-a-dead-group",
    "5a/join-leave",
    /didn't return\. The key is in shard 2, which configuration 3 gives to G2/,
  ],
  [
    "recovery-skips-the-deletes",
    "5b/crash-after-each-message",
    /initController returned, but G\d hasn't deleted shard \d+/,
  ],
  ["maybe-is-a-victory", "5c/two-claims", /for configuration 2, as part of a different proposal/],
  [
    "waits-for-a-group-that-left",
    "5c/old-controller-returns",
    /Every operation finishes in time[^]*it sent requests to G2, which is down/,
  ],
])("%s fails %s, and Raft is not blamed", async (name, test, words) => {
  const text = await failureIn(
    await buildProgram(
      versionedBank.mutants.find((each) => each.name === name)!,
      "sharded",
    ),
    test,
  );
  expect(text).toMatch(words);
  expect(text).toMatch(/Layer: (this law is about|the cause may be in) the service( or in Raft)?\.(?! The tester)/);
  expect(text).toMatch(/What the clients did \(an excerpt\):[^]*configuration \d/);
});

sampled(test, 3).each([
  ["shards-on-a-raft-that-forgets", "5a/shutdown"],
  ["shards-on-a-raft-without-second-elections", "5a/one-group"],
])("%s fails %s, and Raft is blamed", async (name, test) => {
  const text = await failureIn(
    await buildProgram(
      versionedBank.mutants.find((each) => each.name === name)!,
      "sharded",
    ),
    test,
  );
  expect(text).toMatch(/Layer: this law is about (Raft|the service, but Raft)/);
});

test("no rule of Raft is broken in a run of several correct groups", async () => {
  const program = new LoadedProgram(await buildProgram(versionedBank.variants[0], "sharded"));
  const { trace } = await runOnce(program, findScenario("5a", "shutdown")!, 1, "");
  expect(brokenRules(trace.events)).toEqual([]);
});

describe("with the course's Raft", () => {
  const planOf = (labs: string) => buildPlanFromOptions({ labs: [labs] });

  /** Returns a student's feedback when raft.ts is garbage and the server's constructor ends with this code. */
  function graded(code: string): Promise<string> {
    return inScratchFolder(async (folder) => {
      const [own, copy] = [join(folder, "own"), join(folder, "copy")];
      const find = "this.raft = this.rsm.raft;";
      writeProgram(own, {
        name: "student",
        elective: "versioned",
        changes: [inFile("shard-server.ts", find, find + code)],
      });
      writeFileSync(join(own, "raft.ts"), "not written yet");
      stageSubmission("student", own, copy, undefined, loadSubstituteReplica(RAFT, planOf("5a")));
      const compiled = await compile(copy, "sharded");
      if (!compiled.ok) throw new Error(compiled.problems[0].text);
      return failureIn(compiled.program, "5a/one-group", copy);
    });
  }

  test("a service passes even if the student's own Raft is broken", async () => {
    expect(await graded("")).toBe("");
  });

  test.each([
    ["prints a method", "throw new Error(String(this.raft.requestVote));", "[hidden]"],
    ["lets the engine quote a method", "Symbol.keyFor(this.raft.requestVote as never);", "is not a symbol"],
    ["makes Raft throw", "this.raft.requestVote(undefined as never);", "raft.ts:"],
  ])("a service that %s can't see Raft's source", async (_, code, words) => {
    const text = await graded(code);
    expect(text).toContain(words);
    expect(readFileSync(RAFT, "utf8")).toContain("if (args.term > this.currentTerm) this.becomeFollower");
    expect(text).not.toMatch(/args\.term|currentTerm/);
  });

  test("a service can access only public members", async () => {
    const names = "[this.raft, Object.getPrototypeOf(this.raft)].flatMap(Object.getOwnPropertyNames).sort()";
    const text = await graded(`throw new Error(${names}.join(" ") + " " + Reflect.get(this.raft, "log") + "!");`);
    expect(text).toContain(
      "appendEntries constructor getState installSnapshot kill requestVote snapshot start undefined!",
    );
  });

  test("a lab part that tests Raft itself is rejected, as is a file with no Raft class", () => {
    expect(() => loadSubstituteReplica(RAFT, planOf("2a,5a"))).toThrow("Lab 2a tests the student's own replica");
    expect(() => loadSubstituteReplica(join(kitRoot(), "starter", "client.ts"), planOf("5a"))).toThrow(
      "exports no class Raft",
    );
  });
});
