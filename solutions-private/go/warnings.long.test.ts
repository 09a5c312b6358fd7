import { inScratchFolder } from "../../tester/base/platform/scratch-folder";
import { raftlab } from "../../tester/cli/command.fixture";
import { findScenario } from "../../tester/course/registry";
import { compileIn } from "../../tester/run/gate/compile-in-child";
import { runOnce } from "../../tester/run/run-once";
import { loadProgram } from "../../tester/submission/load";
import { changedReference, HAS_GO, writeForm } from "./forms.fixture";
import type { GoChange } from "./wrong-forms";
import { testIf } from "../../tester/dev/skip.fixture";

const FILE = "raft/replication.go";
const FOLLOW = "\tisCurrent := ";
const LEAK = "go func() { time.Sleep(time.Minute); make(chan int) <- 1 }()";
const NO_LEAK = "go func() { <-time.After(time.Minute) }()";

const CHANGES: GoChange[] = [
  [FILE, "append([]LogEntry(nil), rf.log[prev+1-rf.lastIncludedIndex:]...)", "rf.log[prev+1-rf.lastIncludedIndex:]"],
  [FILE, FOLLOW, `for i := 0; i < 5; i++ {\n${LEAK}\n${NO_LEAK}\n}\n${FOLLOW}`],
];

if (!HAS_GO) process.stdout.write("skipped: no Go\n");

testIf(HAS_GO, "no Go")("a leak and entries that share the log's memory get warnings at their lines", async () => {
  const compiled = await inScratchFolder((folder) => compileIn({ kind: "none" }, writeForm(CHANGES, folder), "raft"));
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
  const loaded = loadProgram(compiled.program);
  const texts = new Map(changedReference(CHANGES).map(({ name, text }) => [name, text.split("\n")]));
  const named = new Set<string>();
  // Not every seed overwrites an entry while a call is open.
  for (let seed = 1; seed <= 10 && named.size < 2; seed++) {
    const { outcome, trace } = await runOnce(loaded, findScenario("2b", "follower-failure")!, seed, "");
    expect([outcome.verdict, trace.events.filter(({ kind }) => kind === "log")]).toEqual(["pass", []]);
    for (const { file, line } of outcome.warnings ?? []) named.add(texts.get(file!)![line! - 1].trim());
  }
  expect([...named].sort()).toEqual([LEAK, expect.stringContaining('Call("Raft.AppendEntries"')]);
});

const EMPTY_REPLY = "\tvar reply AppendEntriesReply\n";

testIf(HAS_GO, "no Go").each<[string, GoChange[], string[]]>([
  ["a new reply", [], []],
  [
    "a reply that is used again",
    [[FILE, EMPTY_REPLY, `${EMPTY_REPLY}\trf.peers[peer].Call("Raft.AppendEntries", &args, &reply)\n`]],
    [
      'if !rf.peers[peer].Call("Raft.AppendEntries", &args, &reply) {: this Call decodes into a reply that already has a value (Term)',
    ],
  ],
])("the warnings for %s", async (_, changes, expected) => {
  const compiled = await inScratchFolder((folder) => compileIn({ kind: "none" }, writeForm(changes, folder), "raft"));
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.problems));
  const { outcome } = await runOnce(loadProgram(compiled.program), findScenario("2a", "initial-election")!, 1, "");
  const lines = changedReference(changes)
    .find(({ name }) => name === FILE)!
    .text.split("\n");
  const warnings = (outcome.warnings ?? []).map(
    ({ line, text }) => `${lines[line! - 1].trim()}: ${text.split(",")[0]}`,
  );
  expect([outcome.verdict, warnings]).toEqual(["pass", expected]);
});

testIf(HAS_GO, "no Go")("replay shows the warning of its run", async () => {
  const again: GoChange = [
    FILE,
    EMPTY_REPLY,
    `${EMPTY_REPLY}\trf.peers[peer].Call("Raft.AppendEntries", &args, &reply)\n`,
  ];
  const { stdout } = await inScratchFolder((folder) =>
    raftlab(["replay", "2a/initial-election/1", "--impl", writeForm([again], folder)]),
  );
  expect(stdout.replace(/\s+/g, " ")).toContain("a reply that already has a value (Term)");
});
