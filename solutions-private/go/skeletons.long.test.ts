/** Runs model-written programs on each course's skeleton, and checks which programs get no grade. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { raftlab } from "../../tester/cli/command.fixture";
import { findScenario, labPart } from "../../tester/course/registry";
import { roleInterface } from "../../tester/course/roles";
import { interfaceOf } from "../../tester/run/gate/compile";
import { SandboxedToolRunner } from "../../tester/run/gate/tool-runner";
import { runOnce, type Run } from "../../tester/run/run-once";
import { buildGo } from "../../tester/go/toolchain/build";
import { FolderTree } from "../../tester/submission/folder-tree";
import { go } from "../../tester/go/index";
import { loadProgram } from "../../tester/submission/load";
import { HAS_GO, writeEdition, writeForm } from "./forms.fixture";
import { LOOSE, WRAPS_SNAPSHOTS, writeCmu, writePrinceton } from "./skeletons.fixture";
import { group, groupClerk } from "./versioned/form-files";
import { writeRepository } from "./versioned/forms.fixture";
import { WRONG_FORMS, type GoChange } from "./wrong-forms";
import { testIf } from "../../tester/dev/skip.fixture";

const withGo = testIf(HAS_GO, "no Go");
if (!HAS_GO) process.stdout.write("skipped: no Go\n");

const scratch = mkdtempSync(join(tmpdir(), "raftlab-skeletons-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));
const newFolder = (): string => mkdtempSync(join(scratch, "form-"));

/** Builds a program once, and runs tests such as `2b/backup`, each with optional edits after a plus sign. */
async function runs(folder: string, tests: readonly string[]): Promise<Run[]> {
  const role = roleInterface(labPart(tests[0].slice(0, 2)).role);
  const runner = new SandboxedToolRunner("The build", { kind: "none" }, {});
  const { files } = go.take(new FolderTree(folder), [])!;
  const built = await buildGo(files, { role, protocol: interfaceOf("raft") }, runner);
  if (!built.ok) throw new Error(JSON.stringify(built.problems));
  const program = loadProgram(built.program);
  const all = [] as Run[];
  for (const [lab, name, edits = ""] of tests.map((test) => test.split(/[/+]/)))
    all.push(await runOnce(program, findScenario(lab, name)!, 1, edits));
  return all;
}

/** Returns what went wrong in each test that failed. */
async function failures(...how: Parameters<typeof runs>): Promise<string[]> {
  return (await runs(...how)).flatMap(({ outcome }) =>
    outcome.verdict === "pass" ? [] : `${outcome.violation?.what}`,
  );
}

const changesOf = (name: string): readonly GoChange[] => WRONG_FORMS.find((form) => form.name === name)!.changes;
const LOG_TESTS = ["2a/re-election", "2b/rpc-bytes", "2b/any-json-command", "2b/figure-8"];
const INT_FIELD: GoChange = ["raft/raft.go", "\tCommand interface{}\n}", "Command int\n}"];

withGo("Princeton's Raft may do what its tester accepts, and its store may be in another tree", async () => {
  expect(await failures(writePrinceton(newFolder(), LOOSE), [...LOG_TESTS, "2c/servers-restart"])).toEqual([]);
  expect(await failures(writePrinceton(newFolder()), ["3a/lost-answers", "3a/persist-one-client"])).toEqual([]);
});

withGo("CMU's Raft passes under both sets of names, and a bug in it fails", async () => {
  expect(await failures(writeCmu(newFolder(), [...LOOSE, INT_FIELD]), [...LOG_TESTS, "2b/kill"])).toEqual([]);
  expect(await failures(writeCmu(newFolder(), [], {}), ["2b/basic-agreement"])).toEqual([]);
  expect(await failures(writeCmu(newFolder(), changesOf("longer-log-wins")), ["2b/longer-but-older-log"])).toHaveLength(
    1,
  );
});

const OTHER_SIGNATURES: GoChange[] = [
  [
    "raft/types.go",
    "",
    "package raft\ntype (Payload interface{}; Bytes []byte; Disk interface{ RaftStateSize() int })",
  ],
  ["raft/raft.go", "\tCommand interface{}\n}", "Command Payload\n}\ntype Peers []*labrpc.ClientEnd"],
  [
    "raft/raft.go",
    "Make(peers []*labrpc.ClientEnd, me int, persister *Persister, applyCh chan ApplyMsg) *Raft {",
    "Make(peers Peers, me int, disk Disk, applyCh chan ApplyMsg) *Raft {\npersister := disk.(*Persister)",
  ],
  ["raft/raft.go", "Start(command interface{})", "Start(command Payload)"],
  ["raft/raft.go", "GetState() (", "GetState(isLocked ...bool) ("],
  ["raft/raft.go", "Kill() {", "Kill(reasons ...string) {"],
  ["raft/snapshot.go", ") Snapshot(index int, snapshot []byte)", ") Snapshot(index int, snapshot Bytes)"],
  ["kvraft/client.go", "Append(key, value string) {", "Append(key, value string) string { return"],
];

withGo.each(["2d/install-after-crash", "3a/lost-answers"])("%s takes other legal signatures", async (name) => {
  expect(await failures(writeForm(OTHER_SIGNATURES, newFolder()), [name])).toEqual([]);
});

withGo("a message about applyCh uses the skeleton's names", async () => {
  const negative: GoChange = [
    "raft/raft.go",
    "\tgo rf.applier()\n",
    "go func() { applyCh <- ApplyMsg{Index: -1} }()\n",
  ];
  expect(await failures(writeCmu(newFolder(), [negative]), ["2a/initial-election"])).toEqual([
    expect.stringContaining("an ApplyCommand whose Index is -1"),
  ]);
});

withGo("MIT's tester counts bytes, and accepts the placeholder at index 0 only without snapshots", async () => {
  const isValid: GoChange = ["raft/raft.go", "{Command: 0}", "{CommandValid: true}"];
  const tests = ["2b/basic-agreement", "2b/rpc-bytes", "2d/snapshot-basic"];
  expect(await failures(writeForm([...LOOSE.slice(1, 4), isValid], newFolder()), tests)).toEqual([
    expect.stringContaining("too many bytes"),
    expect.stringContaining("CommandIndex is 0"),
  ]);
});

withGo("a snapshot may be saved with a header, unless the files show a tester that decodes it", async () => {
  const tests = ["2d/install-after-crash", "2d/everyone-crashes", "2d/snapshot-basic+q400.1.reboot.silence"];
  expect(await failures(writeEdition(2022, newFolder(), WRAPS_SNAPSHOTS), tests)).toEqual([]);
  const tester: GoChange = [
    "raft/config.go",
    "",
    'package raft\nimport "testing"\nfunc (cfg *config) ingestSnap() { cfg.rf.CondInstallSnapshot() }',
  ];
  expect(await failures(writeEdition(2022, newFolder(), [...WRAPS_SNAPSHOTS, tester]), [tests[0]])).toEqual([
    expect.stringContaining("saves a snapshot that the service never made"),
  ]);
});

withGo("a leftover CondInstallSnapshot is called only if the submitted tester calls it", async () => {
  const refuses: GoChange = [
    "raft/old.go",
    "",
    "package raft\nfunc (*Raft) CondInstallSnapshot(int, int, []byte) bool { return false }",
  ];
  const tester: GoChange = [
    "raft/test.go",
    "",
    'package raft\nimport "testing"\nfunc (cfg *config) ingestSnap() { cfg.rf.CondInstallSnapshot() }',
  ];
  const tests = ["2d/install-after-disconnect"];
  expect(await failures(writeEdition(2025, newFolder(), [refuses]), tests)).toEqual([]);
  expect(await failures(writeEdition(2025, newFolder(), [refuses, tester]), tests)).toHaveLength(1);
});

withGo("the course's Save replaces one that a student has changed", async () => {
  const persister = `package raft
    type Persister struct{ raftstate, snapshot []byte }
    func MakePersister() *Persister { return &Persister{} }
    func (p *Persister) ReadRaftState() []byte { return p.raftstate }
    func (p *Persister) ReadSnapshot() []byte { return p.snapshot }
    func (p *Persister) Save(a []byte, b []byte) { if p.raftstate = a; b != nil { p.snapshot = b } }`;
  // This method makes the code look like the edition of 2021, which has no Save.
  const older: GoChange = ["raft/old.go", "", "package raft\nfunc CondInstallSnapshot() {}"];
  const changes: GoChange[] = [["raft/persister.go", "", persister], older, ...changesOf("save-erases-the-snapshot")];
  const form = writeForm(changes, newFolder());
  const [{ trace }] = await runs(form, ["2d/everyone-crashes"]);
  expect(trace.events.some((event) => event.kind === "save" && event.snapshot === "")).toBe(true);
});

withGo("the tests find the steps of a shard move under other names", async () => {
  const renaming = (from: string, to: string): GoChange[] => [
    group(`KVServer) ${from}(`, `KVServer) ${to}(`),
    groupClerk(`"KVServer.${from}"`, `"KVServer.${to}"`),
  ];
  const changes = [...renaming("FreezeShard", "Pause"), ...renaming("DeleteShard", "Delete")];
  const [{ outcome, trace }] = await runs(writeRepository(2025, newFolder(), changes), ["5a/old-steps"]);
  const methods = new Set(trace.events.flatMap((event) => (event.kind === "send" ? event.method : [])));
  expect(outcome.verdict).toBe("pass");
  expect([...methods]).toEqual(expect.arrayContaining(["ShardServer.freezeShard", "ShardServer.deleteShard"]));
  const hidden = [...changes, group("Pause(args *shardrpc.FreezeShardArgs", "Pause(args *request")];
  await expect(runs(writeRepository(2025, newFolder(), hidden), ["5a/old-steps"])).rejects.toThrow(
    "finds no RPC like KVServer.FreezeShard",
  );
});

test("progress names an unknown skeleton, and doesn't say that all labs are done", async () => {
  const form = writeForm([["raft/raft.go", "func Make(", "func NewNode("]], newFolder());
  const { code, stderr } = await raftlab(["progress", "--impl", form]);
  expect([code, stderr]).toEqual([3, expect.stringContaining("doesn't know this code's skeleton")]);
  expect(stderr).not.toMatch(/.{81}|an error in raftlab/);
});

withGo.each<[string, GoChange, RegExp]>([
  [
    "another parameter",
    ["raft/raft.go", "applyCh chan ApplyMsg)", "applyCh chan ApplyMsg, n int)"],
    /skeleton.* types differ/,
  ],
  [
    "another result",
    ["raft/raft.go", "GetState() (int, bool) {", "GetState() (any, bool) {"],
    /skeleton.* types differ/,
  ],
  [
    "a generic method",
    ["raft/new.go", "", "package raft\nfunc (rf *Raft) each[T any]() {}"],
    /new.go:2 uses a generic method/,
  ],
  [
    "a promoted field",
    ["raft/new.go", "", "package raft\ntype outer struct{ LogEntry }\nvar _ = outer{Term: 1}"],
    /new.go:3 uses a struct literal with the promoted field Term/,
  ],
])("%s gives no grade, unless this Go accepts it", async (name, change, message) => {
  const isAccepted = name.startsWith("a ") && Number(/1\.(\d+)/.exec(await go.version())![1]) >= 27;
  const end = await runs(writeForm([change], newFolder()), ["2a/initial-election"]).then(() => "ran", String);
  expect(end).toMatch(isAccepted ? "ran" : message);
});

withGo(
  "an unknown skeleton, newer syntax and ids from a global leave the total blank until it is adjusted",
  async () => {
    const folder = newFolder();
    const out = join(newFolder(), "grades");
    writeForm([["raft/raft.go", "func Make(", "func NewNode("]], join(folder, "ada"));
    writeForm(
      [
        ["go.mod", "go 1.", "go 1.9"],
        ["raft/new.go", "", "package raft\nfuture"],
      ],
      join(folder, "bob"),
    );
    const ids: GoChange[] = [
      ["kvraft/client.go", "// MakeClerk returns", "var next = map[int]int{}\n// MakeClerk returns"],
      ["kvraft/client.go", "\tck.sequence++\n", "next[0]++\nck.id, ck.sequence = 1, next[0]\n"],
    ];
    writeForm(ids, join(folder, "eve"));
    const grade = async (): Promise<string> => {
      await raftlab(["grade", folder, "--out", out, "--labs", "3a/unreliable-one-key", "--seeds", "1", "--jobs", "1"]);
      return readFileSync(join(out, "grades.csv"), "utf8");
    };
    expect((await grade()).split("\n").slice(1, 4)).toEqual([
      expect.stringMatching(/^ada,[^,]+,,.*Its Raft has NewNode, .* lacks Make/),
      expect.stringMatching(/^bob,[^,]+,,.*may be a feature of Go 1\.9/),
      expect.stringMatching(/^eve,[^,]+,,.*own copy of the global variables/),
    ]);
    writeFileSync(join(out, "adjustments.csv"), "student,total,reason\nada,1,Read\nbob,2,Read\neve,3,Read\n");
    expect(await grade()).toMatch(/^ada,[^,]+,1,[^]*^bob,[^,]+,2,[^]*^eve,[^,]+,3,/m);
  },
);
