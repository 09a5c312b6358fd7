/**
 * Correct variants of the Go reference that rely on the course's support code. Each combines several changes, to save
 * builds.
 */
import { readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { courseNamesIn } from "../../tester/go/course-names";
import { GO_REFERENCE } from "./forms.fixture";
import type { GoChange } from "./wrong-forms";

const [RAFT, ELECTION, LOG, SNAPSHOT] = ["raft", "election", "replication", "snapshot"].map(
  (name) => `raft/${name}.go`,
);
const SERVER = "kvraft/server.go";
const CLIENT = "kvraft/client.go";

const readStandIn = (name: string): string => readFileSync(join(dirname(GO_REFERENCE), "stand-ins", name), "utf8");
const newFile = (name: string, text: string): GoChange => [name, "", text];

/** Adds a file from stand-ins/ under another name. */
export const standInFile = (name: string, source: string): GoChange => newFile(name, readStandIn(source));

const TYPE =
  /^(Persister|(GetState|Start)(Args|Reply)|Lab\w+|ClientEnd|Raft|ApplyMsg|T(gid|shid|num)|IService|\w*(Clnt|Clerk)|(Inc|Dec|Null)(Rep)?|ShardConfig)$/;

/**
 * Returns a file, in the first of these folders, that compiles only if the kit provides every name that it lists for
 * them.
 */
export function usesOfNames(...[own, ...others]: string[]): GoChange {
  // The 2025 edition has its own persister, with fewer methods.
  const isWanted = (name: string): boolean => own !== "raft1" || !name.includes("Persister");
  const uses = [own, ...others].flatMap((folder) =>
    courseNamesIn(basename(folder))
      .provided.filter(isWanted)
      .map((name) => {
        const [first, member] = name.split(".");
        const named = folder === own ? first : `${basename(folder)}.${first}`;
        if (member !== undefined) return `func _(value ${named}) { _ = value.${member} }`;
        return TYPE.test(name) ? `var _ ${named}` : `var _ = ${named}`;
      }),
  );
  const imports = others.map((folder) => `import ${basename(folder)} "6.5840/${folder}"`);
  const head = `package ${basename(own).replace(/1$/, "")}`;
  return newFile(`${own.replace(/^raft1$/, "raft")}/names.go`, [head, ...imports, ...uses].join("\n"));
}

/** Prints the result of each check in stand-ins/checks.go. */
export function checks(isOf2020: boolean): GoChange[] {
  return [
    standInFile("raft/checks.go", "checks.go"),
    [RAFT, "\trf.readPersist()\n", `rf.begin(applyCh, ${isOf2020})\nrf.readPersist()\n`],
    [LOG, '"Raft.AppendEntries", &args, &reply) {', '"Raft.AppendEntries", &args, &reply) {\ncheckSilence(reply)'],
  ];
}

const USES_THE_COURSES_NAMES: GoChange[] = [
  [SNAPSHOT, "log, index, snapshot\n", "log, index, clone(snapshot)\n"],
  usesOfNames("raft", "labgob", "labrpc"),
  usesOfNames("kvraft"),
];

const DECLARES_THE_COURSES_NAMES: GoChange[] = [
  [CLIENT, "// MakeClerk returns", "var (\nother, makeSeed = 1, rand.Int63()\n)\n// MakeClerk returns"],
  [CLIENT, "id: rand.Int63()", "id: makeSeed"],
  [SNAPSHOT, "func (rf *Raft) persist", "func (p *Persister) Checkpoint(int) {}\nfunc (rf *Raft) persist"],
];

const SAVES_WITH_GOB: GoChange[] = [
  [SNAPSHOT, '"bytes"', '"bytes"\n"encoding/gob"'],
  [SNAPSHOT, "labgob.NewEncoder", "gob.NewEncoder"],
];

/** Registers the type after Make, in a loop that hides it from the build's static analysis. */
const REGISTERS_AFTER_MAKE: GoChange[] = [
  [SERVER, "\tlabgob.Register(Op{})\n", ""],
  [SERVER, "\tgo func() {\n", "for _, each := range []any{Op{}} { labgob.Register(each) }\ngo func() {\n"],
];

/** Only the server registers the type that the clerk sends. */
const CLERK_REGISTERS_NOTHING: GoChange[] = [
  [CLIENT, "// Reply is a server's", "type Request struct{ Op; Note any }\ntype Note struct{ N int }\n// Reply is"],
  [CLIENT, "&op, &reply", "&Request{op, Note{1}}, &reply"],
  [SERVER, "Do(op *Op, reply *Reply) {", "Do(request *Request, reply *Reply) {\nop := &request.Op"],
  [SERVER, "\tkv.restore(persister", "labgob.Register(Note{})\nkv.restore(persister"],
];

const STRUCT_KEYS: GoChange[] = [
  [
    SERVER,
    "\te.Encode(kv.sequences)\n",
    "e.Encode(kv.sequences)\ne.Encode(struct{ Open map[Op]bool }{map[Op]bool{}})\n",
  ],
  [
    SERVER,
    "can't be read\")\n\t}\n",
    "can't be read\")\n}\nvar rest struct{ Open map[Op]bool }\nd.Decode(&rest)\nrest.Open[Op{}] = true\n",
  ],
];

const EMPTY_SNAPSHOT_IS_NOT_NIL: GoChange = [
  SNAPSHOT,
  "len(state) == 0",
  "len(state) == 0 || rf.persister.ReadSnapshot() == nil",
];

/** Make only sends on its channel, and takes optional arguments. */
const OTHER_PARAMETERS: GoChange[] = [
  [RAFT, "applyCh chan ApplyMsg)", "applyCh chan<- ApplyMsg, gid ...int)"],
  [RAFT, "applyCh   chan ApplyMsg", "applyCh chan<- ApplyMsg"],
];

/** A leader starts its term with a no-op. The service receives an empty message for it, and ignores the message. */
const EMPTY_MESSAGE_FOR_A_NO_OP: GoChange[] = [
  [
    ELECTION,
    "\tgo rf.sendHeartbeats(",
    "rf.log = append(rf.log, LogEntry{Term: rf.currentTerm})\nrf.persist()\ngo rf.sendHeartbeats(",
  ],
  [RAFT, "CommandValid: true,", "CommandValid: rf.entry(rf.lastApplied).Command != nil,"],
  [SERVER, "\top := message.Command", "if !message.CommandValid { return }\nop := message.Command"],
];

export const OF_2024: GoChange[] = [
  ...USES_THE_COURSES_NAMES,
  ...DECLARES_THE_COURSES_NAMES,
  ...SAVES_WITH_GOB,
  ...REGISTERS_AFTER_MAKE,
  ...CLERK_REGISTERS_NOTHING,
  ...STRUCT_KEYS,
  EMPTY_SNAPSHOT_IS_NOT_NIL,
  ...OTHER_PARAMETERS,
  ...EMPTY_MESSAGE_FOR_A_NO_OP,
  ...checks(false),
];

/** This form has its own persister.go, and delivers snapshots in one of the ways in stand-ins/messages.go. */
export const HOME_MADE_SNAPSHOTS: GoChange[] = [
  standInFile("raft/persister.go", "persister.go"),
  standInFile("raft/messages.go", "messages.go"),
  [SNAPSHOT, ".Save(", ".SaveBoth("],
  [
    RAFT,
    "\tSnapshotValid bool\n\tSnapshot      []byte\n\tSnapshotTerm  int\n\tSnapshotIndex int\n",
    "IsSnapshot bool\nSnapshot *Installed\nKind int\nData []byte\nLastIncludedIndex uint64\n",
  ],
  [RAFT, "return ApplyMsg{SnapshotValid: true,", "return rf.snapshotMessage() //"],
  [RAFT, "\t\trf.mu.Unlock()\n\t\trf.applyCh", "if message.Kind == Unsent { continue }\nrf.mu.Unlock()\nrf.applyCh"],
  // The service calls a second constructor, through a dot import.
  [
    RAFT,
    "applyCh chan ApplyMsg) *Raft {",
    "applyCh chan ApplyMsg) *Raft { return New(applyCh, peers, me, persister) }\nfunc New(applyCh chan ApplyMsg, peers []*labrpc.ClientEnd, me int, persister *Persister) *Raft {",
  ],
  [SERVER, "raft.Make(servers, me, persister, applyCh)", "New(applyCh, servers, me, persister)"],
  [SERVER, '"6.5840/raft"', '"6.5840/raft"\n. "6.5840/raft"'],
  [SERVER, "\tmaxraftstate int\n", "maxraftstate, last int\n"],
  [
    SERVER,
    "\tif message.SnapshotValid {\n\t\tkv.restore(message.Snapshot)\n\t\treturn\n\t}\n",
    `if _, isOp := message.Command.(Op); !isOp { return }
    if message.CommandIndex > kv.last+1 { kv.restore(kv.persister.ReadSnapshot()) }
    kv.last = message.CommandIndex
    `,
  ],
];

/** The student has added a method to the persister in tester1. */
export const OF_2025: GoChange[] = [
  newFile("tester1/persister.go", readStandIn("persister.go").replace("package raft", "package tester")),
  [SNAPSHOT, ".Save(", ".SaveBoth("],
  usesOfNames("raft1", "tester1", "raftapi"),
];

/**
 * A leader starts its term with a no-op. The service never sees it, because commands are numbered separately from
 * entries.
 */
export const HIDES_A_NO_OP: GoChange[] = [
  [RAFT, "\tCommand interface{}\n}", "Command interface{}\nNumber int\n}"],
  [
    ELECTION,
    "\tgo rf.sendHeartbeats(",
    "rf.log = append(rf.log, LogEntry{rf.currentTerm, nil, rf.lastNumber()})\nrf.persist()\ngo rf.sendHeartbeats(",
  ],
  [RAFT, "rf.currentTerm, command})", "rf.currentTerm, command, rf.lastNumber() + 1})"],
  [
    RAFT,
    "return rf.lastIndex(), rf.currentTerm, true\n}",
    "return rf.lastNumber(), rf.currentTerm, true\n}\nfunc (rf *Raft) lastNumber() int { return rf.entry(rf.lastIndex()).Number }",
  ],
  [RAFT, "rf.nextMessage()\n", "rf.nextMessage()\nif message.CommandValid && message.Command == nil { continue }\n"],
  [RAFT, "SnapshotIndex: rf.lastApplied", "SnapshotIndex: rf.log[0].Number"],
  [RAFT, "CommandIndex: rf.lastApplied", "CommandIndex: rf.entry(rf.lastApplied).Number"],
  [LOG, "rf.log[0].Term, rf.snapshot}", "rf.log[0].Term, rf.snapshot, rf.log[0].Number}"],
  [SNAPSHOT, "\tData              []byte\n", "Data []byte\nNumber int\n"],
  [SNAPSHOT, "args.Data)", "args.Number, args.Data)"],
  [SNAPSHOT, "compact(index, term int,", "compact(index, term, number int,"],
  [SNAPSHOT, "{{Term: term}}", "{{Term: term, Number: number}}"],
  [
    SNAPSHOT,
    "\tif index > rf.lastIncludedIndex {\n\t\trf.compact(index, rf.entry(index).Term, snapshot)\n\t}",
    `for at := rf.lastIncludedIndex + 1; at <= rf.lastIndex(); at++ {
      if entry := rf.entry(at); entry.Command != nil && entry.Number == index { rf.compact(at, entry.Term, index, snapshot) }
    }`,
  ],
];
