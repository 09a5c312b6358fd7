/** Tests what the kit says about runs whose voters change. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { inScratchFolder } from "../../../tester/base/platform/scratch-folder";
import { raftlab } from "../../../tester/cli/command.fixture";
import { lab } from "../../../tester/course/lab-part";
import { findScenario, scenariosOf } from "../../../tester/course/registry";
import { LoadedProgram } from "../../../tester/engine/runtime/realm";
import { brokenRules, diagnose } from "../../../tester/explain/explainers";
import { computeMoment } from "../../../tester/report/cluster-view/moment";
import { RunAnimation } from "../../../tester/report/cluster-view/run-animation";
import { runOnce } from "../../../tester/run/run-once";
import { buildProgram, writeProgram } from "../build";
import { membersBank, membersFakes } from "./bank";

async function play(name: string, test: string, seed = 1, edits = "", part = "6a") {
  const program = [...membersBank.mutants, ...membersBank.variants].find((each) => each.name === name)!;
  const loaded = new LoadedProgram(await buildProgram(program, "raft"));
  const { outcome, trace } = await runOnce(loaded, findScenario(part, test)!, seed, edits);
  return { ...outcome, events: trace.events };
}

test.each([
  ["two-changes-at-once", "competing-changes", "safe-changes", /can't have committed the previous change, at index 4/],
  ["change-before-own-commit", "change-in-a-new-term", "safe-changes", /any entry of its own term/],
  ["change-of-any-size", "one-server-at-a-time", "safe-changes", /by more than one server/],
  ["refused-change-is-appended", "remove-followers", "safe-changes", /returned isLeader: false for it/],
  [
    "leader-switches-on-commit",
    "new-majority-decides",
    "committed-by-a-majority",
    /of the voters \{(S\d, ){3}S\d\} kn/,
  ],
  [
    "leaving-candidate-counts-itself",
    "leader-of-two",
    "elected-by-a-majority",
    /change to \{S\d\} at index \d+ is open/,
  ],
  ["truncation-keeps-configuration", "change-in-a-new-term", "elected-by-a-majority", /lost to a later leader's entry/],
  [
    "leaving-server-never-stands",
    "leader-of-two",
    "agreement",
    /S\d has neither heard from a current leader nor asked/,
  ],
  [
    "commit-majority-of-all-servers",
    "remove-followers",
    "agreement",
    /names the voters \{S1, S2\}. But it hasn't applied index 8, although it knows that S1 and S2,/,
  ],
  ["removed-leader-stays", "leader-removes-itself", "removed-leader-steps-down", /to step down within 1000 ms/],
  ["removed-server-is-heeded", "removed-server-runs-on", "removed-server-is-ignored", /still leads term/],
])(
  "%s fails %s, and the report has the voters and blames no rule about votes or logs",
  async (name, test, law, words) => {
    const { violation, events } = await play(name, test);
    const { broken, voters, facts = [] } = diagnose(events, violation!);
    expect(violation!.law).toBe(law);
    expect([violation!.what, violation!.expected, voters, ...facts.map(({ text }) => text)].join(" ")).toMatch(words);
    // No leader has accepted a change before these two fail.
    const isEarly = ["refused-change-is-appended", "change-before-own-commit"].includes(name);
    expect(/^The voters are \{S\d/.test(voters ?? "")).toBe(!isEarly);
    expect(broken.filter(({ rule, isHint }) => !isHint && rule !== "start-keeps-its-word")).toEqual([]);
  },
);

test.each([
  [
    "election-counts-all-peers",
    "remove-followers",
    /\{S1, S2\}. But it didn't win term \d+ with the votes of S1 and S2,/,
  ],
  ["overwritten-voters-stay", "change-in-a-new-term", /\{S0, S1, S2, S3\}. But it won when only S1 and S2 had voted/],
  [
    "overwritten-voters-stay",
    "overwritten-change",
    /But it leads, and sent S\d nothing in the last 2 s. It called S\d/,
  ],
  ["leaving-leader-counts-itself", "new-majority-decides", /\{S2, S3\}. But it applied index 16 when only S2 had conf/],
])("%s in %s is told that it goes by other voters than its log names", async (name, test, words) => {
  const { violation, events } = await play(name, test);
  expect(diagnose(events, violation!).facts!.slice(0, 1)).toMatchObject([
    { kind: "other-voters", text: expect.stringMatching(words) },
  ]);
});

test("the step on the screen depends neither on --json nor on the number of jobs", () =>
  inScratchFolder(async (folder) => {
    const program = membersBank.mutants.find(({ name }) => name === "leaving-leader-counts-its-copy")!;
    writeProgram(folder, program);
    const file = join(folder, "results.json");
    for (const options of [
      ["--json", file],
      ["--jobs", "1"],
      ["--jobs", "2"],
    ]) {
      const { stdout } = await raftlab(["test", "6a", "--impl", folder, ...options]);
      expect(stdout).toContain("Lab 6A, step 4 of 5");
    }
    const { scenarios } = JSON.parse(readFileSync(file, "utf8")) as { scenarios: { scenario: string }[] };
    expect(scenarios.map(({ scenario }) => scenario)).toEqual(scenariosOf("6a").map(({ name }) => name));
  }));

test.each(["members-drops-at-once", "members-one-in-flight"])(
  "%s gets the vote of an outdated server",
  async (name) => {
    for (const seed of [2, 6]) expect((await play(name, "unknown-servers", seed)).verdict).toBe("pass");
  },
);

test.each(membersFakes)("the fake $name fails every test", async (fake) => {
  const loaded = new LoadedProgram(await buildProgram(fake, "raft"));
  for (const test of fake.labs.flatMap(scenariosOf))
    expect([test.name, (await runOnce(loaded, test, 1, "")).outcome.verdict]).toEqual([test.name, "fail"]);
});

test("neither the diagnosis nor the picture counts removed servers", async () => {
  const { verdict, events } = await play("members-reference", "only-voters-count");
  expect([verdict, brokenRules(events)]).toEqual(["pass", []]);
  const place = events.findIndex((event) => event.kind === "fault" && event.verb === "partition");
  const notes = computeMoment(RunAnimation.of(events), { place, ms: 0 }).servers.map(({ note }) => note);
  expect(notes.filter((note) => /minority|not a voter/.test(note))).toEqual(expect.arrayContaining(["in a minority"]));
  expect(notes.filter((note) => note === "not a voter")).toHaveLength(2);
});

test.each([
  ["6a", 6487103148187461],
  ["6b", 7292923555186230],
])("a removed server may reset its election timer for an older leader (%s)", async (part, seed) => {
  const { verdict, events } = await play("members-catches-up", "random-changes", seed, "", part);
  expect([verdict, brokenRules(events)]).toEqual(["pass", []]);
});

test("a leader with outdated voters is traced back to the vote for its outdated log", async () => {
  const changes = [{ find: "!free || !upToDate", replace: "!free" }];
  const loaded = new LoadedProgram(
    await buildProgram({ ...membersBank.variants.find(({ name }) => name === "members-ticks")!, changes }, "raft"),
  );
  const { outcome, trace } = await runOnce(loaded, findScenario("6a", "only-voters-count")!, 1, "");
  expect(outcome.violation?.law).toBe("elected-by-a-majority");
  expect(diagnose(trace.events, outcome.violation!).broken[0].rule).toBe("vote-for-up-to-date-logs");
});

test("a token that asks for an audit gets no verdict", async () => {
  expect((await play("members-reference", "remove-followers", 1, "q96.7.silence")).verdict).toBe("unknown");
});

test.each([{ isAudited: true }, { protocol: "vr" }])("a lab part whose voters change can't have %j", (field) => {
  expect(() => lab({ title: "t", changesVoters: true, ...field })).toThrow(`remove "${Object.keys(field)[0]}"`);
});
