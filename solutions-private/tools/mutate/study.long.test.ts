/** The mutation tool on the reference, with real runs. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { chooseScenarios } from "../../../tester/course/choose-tests";
import { labPart } from "../../../tester/course/registry";
import { REFERENCE } from "../../programs/bank";
import { subjectOf } from "./bank-programs";
import { studyOf } from "./main";
import { DEFAULTS, type MutateOptions } from "./options";
import { Subject } from "./subject";
import { runsOf, withTrial } from "./trial";

const folder = mkdtempSync(join(tmpdir(), "mutate-"));
afterAll(() => rmSync(folder, { recursive: true }));

const { signal } = new AbortController();
const subject = subjectOf(REFERENCE);
const mutants = subject.mutants(["raft.ts"]).map(({ mutation }) => mutation);
const idOf = (operator: string, within: string, code: string): string =>
  mutants.find((each) => each.operator === operator && each.within === within && each.before.includes(code))!.id;

const journal = join(folder, "journal.jsonl");
const only = [
  idOf("drop", "kill", "this.killed = true"),
  idOf("drop", "requestVote", "return {"),
  idOf("drop", "requestVote", "this.votedFor ="),
  idOf("drop", "requestVote", "this.persist()"),
];
const options = { ...DEFAULTS, labs: ["2a/initial-election", "2a/duelling-candidates"], only, journal, jobs: 1 };
const study = (more: Partial<MutateOptions>) => studyOf(subject, "reference", { ...options, ...more }, signal);

test("a study stops at enough failures, resumes from its journal, and rescores with the failing run", async () => {
  const first = await study({ effort: 100, failing: 1, list: ["certain"] });
  expect(first.entries.map(({ fate }) => fate)).toEqual(["unreached", "ill-typed", "failed"]);
  expect(first.entries[2]).toMatchObject({ isShown: true, said: { class: "certain", rule: "one-vote-a-term" } });
  expect(first.text).toMatch(/^## certain: one-vote-a-term \(1\)\n\nraft.ts:\d+:drop in requestVote\n/);
  expect(first.text).toContain("Certain findings whose lines contain the mutation: 1 of 1 (100 %)");

  // Pretend that another version of the diagnosis wrote the journal.
  const stale = readFileSync(journal, "utf8").replace('"scoredWith":"', '"scoredWith":"old').replace("certain", "hint");
  writeFileSync(journal, stale);
  expect((await study({ rescore: true })).entries).toEqual(first.entries);

  const { entries } = await study({ effort: 1 });
  expect(entries.slice(3).map(({ fate }) => fate)).toEqual(["capped"]);
});

test("a verdicts-only study records the failing run's token, and scores no diagnosis", async () => {
  const { entries, text } = await study({ verdicts: true, effort: 100, journal: join(folder, "verdicts.jsonl") });
  expect(entries[2]).toMatchObject({ fate: "failed", token: expect.stringMatching(/^2a\//) });
  expect(entries[2].said).toBeUndefined();
  expect(text).toMatch(/^Tried 4 of 4 mutants:\n.*$/);
});

test("a program of Labs 1, 4 and 5 is read with its folder", async () => {
  const versioned = join(folder, "versioned");
  subjectOf({ name: "versioned", elective: "versioned", changes: [] }).write(versioned);
  const { files } = await Subject.read(versioned, "raft").program(labPart("4b").role);
  expect(files).toContain("versioned/rsm.ts");
});

test("the most basic test that fails is shown, even if it wasn't among the probes", async () => {
  const runs = runsOf(chooseScenarios(["2a"]), { kind: "count", count: 1 }, 1, false);
  const changes = [{ find: "this.currentTerm++;", replace: 'throw new Error("no");' }];
  const broken = subjectOf({ ...REFERENCE, changes });
  const shown = await withTrial(broken, signal, (trial) => trial.firstFailure(runs, runs.slice(-1)));
  expect(shown?.scenario).toBe("initial-election");
});
