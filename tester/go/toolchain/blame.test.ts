import { parseErrors, findGapMessage, formatProblems } from "./blame";

const SOURCE =
  'package raft\nimport (\n"syscall"\nrpc "6.5840/labrpc"\n"6.5840/tester1"\nsync "github.com/sasha-s/go-deadlock"\n)';

function gapFor(printed: string): string | undefined {
  const files = [{ name: "raft/raft.go", text: SOURCE }];
  return findGapMessage(parseErrors(printed), { files, isOnLinux: (name) => name === "Gettid" });
}

test.each([
  ["undefined: make_config", "lacks raft.make_config, which raft/raft.go:7 uses and the course provides"],
  ["undefined: rpc.MakeNetwork", "lacks labrpc.MakeNetwork"],
  ["undefined: tester.MakeConfig", "lacks tester.MakeConfig"],
  ['end.Forward undefined (type *"raftlab/labrpc".ClientEnd has no field or method Forward)', "ClientEnd.Forward"],
  ["end.SetCall undefined (type *labrpc.ClientEnd has no field or method SetCall)", "labrpc.ClientEnd.SetCall"],
  ["unknown field raftstate in struct literal of type Persister", "lacks raft.Persister.raftstate"],
  ["undefined: syscall.Gettid", "and Linux provides"],
  ["undefined: deadlock.StandardMutex", "although the real module may have it"],
  ["undefined: sync.StandardMutex", "lacks deadlock.StandardMutex"],
  ["could not import plugin (file not found)", "can't build the package plugin"],
  [
    "x redeclared in this block\n\traft/raftlab.go:3:6: other declaration of x",
    "also declares x, which conflicts with this code",
  ],
])("the kit is to blame for %s", (error, gap) => {
  expect(gapFor(`raft/raft.go:6:1: undefined: typo\nraft/raft.go:7:2: ${error}\n`)).toContain(gap);
});

test.each([
  "undefined: nothing",
  "undefined: syscall.Nothing",
  "undefined: rpc.clone",
  "rf.clone undefined (type *Raft has no field or method clone)",
  "x redeclared in this block\n\traft/util.go:3:6: other declaration of x",
])("the student is to blame for %s", (error) => {
  const printed = `raft/raft.go:7:2: ${error}\nraft/raftlab.go:5:1: undefined: Make\n`;
  expect(gapFor(printed)).toBeUndefined();
  expect(formatProblems(parseErrors(printed))).toEqual([expect.objectContaining({ file: "raft/raft.go", line: 7 })]);
});

test("the student is to blame for a method that their own persister lacks", () => {
  const error = "rf.persister.SaveRaftState undefined (type *Persister has no field or method SaveRaftState)";
  const build = { files: [{ name: "raft/raft.go", text: SOURCE }], hasOwnPersister: true, isOnLinux: () => false };
  expect(findGapMessage(parseErrors(`raft/raft.go:7:2: ${error}`), build)).toBeUndefined();
});

test("an error quotes a Call as the student wrote it", () => {
  const [{ text }] = parseErrors('raft/raft.go:7:2: cannot use end.RaftlabCall("raft/raft.go", 7, name, a, b) as int');
  expect(text).toBe("cannot use end.Call(name, a, b) as int");
});
