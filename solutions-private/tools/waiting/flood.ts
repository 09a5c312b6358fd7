/** Measures the first screen of unfinished work, in which an ordinary test fails and the extra runs before it flood. */
import { join } from "node:path";
import { HAS_GO, writeForm } from "../../go/forms.fixture";
import type { GoChange } from "../../go/wrong-forms";
import { finished, timeCommand } from "../timer";
import { inBoth, type Bench, type Figure, type Skipped } from "./figure";
import { edit, newFolder } from "./programs";
import { FAILURE } from "./rows";

/** A follower cuts its log after every request's entries, so a late request removes entries that it has confirmed. */
const ALWAYS_TRUNCATES: GoChange = [
  "raft/replication.go",
  "\trf.store(args.PrevLogIndex+1, args.Entries)\n",
  `\trf.store(args.PrevLogIndex+1, args.Entries)
\tif last := max(args.PrevLogIndex+len(args.Entries), rf.lastIncludedIndex); last < rf.lastIndex() {
\t\trf.log = rf.log[:last+1-rf.lastIncludedIndex]
\t\trf.persist()
\t}
`,
];

/** A follower with an empty log gives no hint, and its leader then repeats the same request at once. */
const RETRIES_AT_ONCE: GoChange[] = [
  [
    "raft/replication.go",
    "reply.RetryFrom = rf.lastIndex() + 1",
    "if rf.lastIndex() > 0 { reply.RetryFrom = rf.lastIndex() + 1 }",
  ],
  [
    "raft/replication.go",
    "} else if args.PrevLogIndex ==",
    "} else if reply.RetryFrom == 0 { go rf.sendEntries(peer, args) } else if args.PrevLogIndex ==",
  ],
];

/** Many learners send entries only with heartbeats. That is correct, and a reliable network then reorders nothing. */
const ONLY_HEARTBEATS: GoChange[] = [
  ["raft/raft.go", "if peer != rf.me && rf.sentIndex[peer] == rf.matchIndex[peer] {", "if false {"],
  ["raft/replication.go", "if index >= rf.sentIndex[peer] && index < rf.lastIndex() {", "if false {"],
];

/** Each kit gets a new folder, so no failure is kept. A warm-up command first compiles Go's standard library. */
export async function* floodingProgram({ kits, scratch }: Bench): AsyncGenerator<Figure | Skipped> {
  const what = "until the failure, if extra runs flood";
  if (!HAS_GO) return yield { what, because: "Go isn't installed" };
  const timed = await inBoth(kits, async (kit) => {
    await finished(["make", "test-2a", `IMPL=${writeForm([], newFolder(scratch))}`, "TEST=initial-election"], kit);
    const impl = writeForm([...ONLY_HEARTBEATS, ALWAYS_TRUNCATES, ...RETRIES_AT_ONCE], newFolder(scratch));
    edit(impl, join("raft", "raft.go"));
    return timeCommand(["make", "test-2d", `IMPL=${impl}`], kit, FAILURE);
  });
  const [before, now] = timed.map(({ matchedS = NaN }) => matchedS);
  yield { what, unit: "s", values: [before, now], note: "Lab 2D in Go" };
}
