/** Tests that the build undoes the changes to the course's files that matter, and names only those. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { inScratchFolder } from "../../../tester/base/platform/scratch-folder";
import { raftlab } from "../../../tester/cli/command.fixture";
import { summarizeFiles } from "../../../tester/go/toolchain/adapter";
import { kitFile, toolchain } from "../../../tester/go/toolchain/toolchain";
import { SandboxedToolRunner } from "../../../tester/run/gate/tool-runner";
import { changed, HAS_GO } from "../forms.fixture";
import type { GoChange } from "../wrong-forms";
import { messages } from "./form-files";
import { writeRepository } from "./forms.fixture";
import { testIf } from "../../../tester/dev/skip.fixture";

const withGo = testIf(HAS_GO, "no Go");
if (!HAS_GO) process.stdout.write("skipped: no Go\n");

const CONFIG = "shardkv1/shardcfg/shardcfg.go";
const RPC = "kvsrv1/rpc/rpc.go";
const PERSISTER = "tester1/persister.go";

const handedOut = (name: string): string => kitFile(name).replaceAll('"raftlab/', '"6.5840/');

function changedNames([name, find, replace]: GoChange): Promise<string[]> {
  return inScratchFolder(async (scratch) => {
    const runner = new SandboxedToolRunner("The build", { kind: "none" }, {});
    const files = changed([{ name, text: handedOut(name) }], [[name, find, replace]]);
    const [summary] = await summarizeFiles(files, { go: await toolchain(), scratch, runner });
    return summary.changed.map(({ text }) => text);
  });
}

const SHARD = "return Tshid(sum.Sum32() % NShards)";
const SIZE = "return len(ps.raftstate)";
const SAVE = "\tps.raftstate = raftlabCopy(state)";

withGo.each<[...GoChange, string[]]>([
  [CONFIG, "NShards = 12", "NShards = 4 * 4", ["NShards"]],
  [CONFIG, "NShards = 12", "NShards = 3 * 4", []],
  [CONFIG, "Gid1 tester.Tgid = 1", "Gid1 = tester.Tgid(100)", ["Gid1"]],
  [CONFIG, "Gid1 tester.Tgid = 1", "Gid1 = tester.Tgid(1)", []],
  [CONFIG, "[]byte(key)", "[]byte(key[:1])", ["Key2Shard"]],
  [CONFIG, SHARD, 'at := Tshid(sum.Sum32()) % 12\nif at > 3 { log.Println("shard", at) }\nreturn at', []],
  [CONFIG, "\tNum    Tnum\n", "\tNum    Tnum\n\tOwner string\n", []],
  [RPC, '= "ErrMaybe"', '= "maybe"', ["ErrMaybe"]],
  [RPC, '= "ErrWrongLeader"', '= "not the leader"', []],
  [PERSISTER, SIZE, `${SIZE} / 10`, ["Persister.RaftStateSize"]],
  [PERSISTER, SIZE, `ps.mu.Lock()\ndefer ps.mu.Unlock()\n${SIZE}`, []],
  [PERSISTER, SAVE, "if state != nil { ps.raftstate = state }", ["Persister.SaveRaftState"]],
  [PERSISTER, SAVE, "ps.raftstate = state", []],
  [PERSISTER, SAVE, "ps.raftstate = bytes.Clone(state)", []],
])("in %s, %j as %j changes %j", async (name, find, replace, names) => {
  expect(await changedNames([name, find, replace])).toEqual(names);
});

const CHANGES: readonly GoChange[] = [
  [CONFIG, "", handedOut(CONFIG).replace("= 12", "= 16").replace("New32a", "New32")],
  [PERSISTER, "", handedOut(PERSISTER).replace(SIZE, "return 0").replaceAll("raftlab", "own")],
  messages('= "OK"', '= "fine"'),
];

const NAMED = [
  /shardcfg\.go:[\d:\s-]+warning:\s+NShards\s+came/,
  /shardcfg\.go:[\d:\s-]+warning:\s+Key2Shard\s+came/,
  /rpc\.go:[\d:\s-]+warning:\s+OK\s+came/,
  /persister\.go:[\d:\s-]+warning:\s+Persister\.RaftStateSize\s+came/,
];

withGo.each([
  ["test", "5a/join"],
  ["replay", "5a/join/1"],
])("%s passes with the course's versions, and names each file", (command, target) =>
  inScratchFolder(async (folder) => {
    const { stdout, code } = await raftlab([command, target, "--impl", writeRepository(2025, folder, CHANGES)]);
    for (const pattern of NAMED) expect(stdout).toMatch(pattern);
    expect(code).toBe(0);
  }),
);

withGo("a grade uses the course's version, and names only the files of its lab parts", () =>
  inScratchFolder(async (folder) => {
    writeRepository(2025, join(folder, "class", "ada"), CHANGES);
    const out = join(folder, "out");
    await raftlab(["grade", join(folder, "class"), "--labs", "1a", "--jobs", "1", "--out", out]);
    const { grades } = JSON.parse(readFileSync(join(out, "grades.json"), "utf8")) as {
      grades: { notes: string[]; labs: { earned: number }[] }[];
    };
    expect(grades[0].labs[0].earned).toBe(100);
    expect(grades[0].notes).toContainEqual(expect.stringMatching(NAMED[2]));
    expect(grades[0].notes.join()).not.toContain("shardcfg");
  }),
);
