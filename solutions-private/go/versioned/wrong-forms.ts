/** Buggy, model-written forms of the reference, stored as changes. Each breaks a rule from the Go course's handouts. */
import type { GoChange, WrongForm } from "../wrong-forms";
import {
  controller,
  finder,
  group,
  importing,
  lock,
  replica,
  rsm,
  shard,
  shardClerk,
  storeClerk,
  table,
} from "./form-files";

interface ExplainedForm extends Omit<WrongForm, "test"> {
  lab: string;
  /** The bug, in one sentence. */
  sin: string;
  /** A quick-tier run that fails in the 2025 edition, and the law that it breaks. */
  caughtBy: { token: string; law: string };
}

const VERSIONS = "each-key-has-one-history-of-versions";
const ORDER = "all-servers-carry-out-the-same-requests-in-the-same-order";
const PROGRESS = "every-operation-ends-in-time";

const OF_THE_STORE: readonly ExplainedForm[] = [
  {
    name: "refused-retry-is-certain",
    lab: "1a",
    sin: "The clerk returns ErrVersion even for a retry, although its first attempt may have performed the write.",
    caughtBy: { token: "1a/lost-reply/1", law: VERSIONS },
    changes: [storeClerk("return rpc.ErrMaybe", "return rpc.ErrVersion")],
  },
  {
    name: "put-says-maybe-at-the-first-loss",
    lab: "1a",
    sin: "The clerk never retries a put, and returns ErrMaybe if it gets no reply.",
    caughtBy: { token: "1a/lost-request/1", law: "err-maybe-means-a-rejected-retry" },
    changes: [storeClerk("\t\tisRetry = true\n", "\t\treturn rpc.ErrMaybe\n")],
  },
  {
    name: "reply-is-reused",
    lab: "1a",
    sin: "The clerk reuses one reply struct for all gets. Since gob omits empty values, a get can return the previous value.",
    caughtBy: { token: "1a/any-key/1", law: VERSIONS },
    changes: [
      storeClerk("\tserver string\n}", "\tserver string\n\tlast rpc.GetReply\n}"),
      storeClerk("var reply rpc.GetReply", "reply := &ck.last"),
      storeClerk(`"KVServer.Get", &args, &reply`, `"KVServer.Get", &args, reply`),
    ],
  },
];

/** Makes the lock trust the result of its put instead of checking for its own id. */
function trusting(condition: string): GoChange[] {
  return [
    lock("\t\tcase lk.id:\n\t\t\tlk.heldVersion = version\n\t\t\treturn\n", ""),
    lock(
      "lk.ck.Put(lk.name, lk.id, version)",
      `if err := lk.ck.Put(lk.name, lk.id, version); ${condition} {
        lk.heldVersion = version + 1
        return
      }`,
    ),
  ];
}

const OF_THE_LOCK: readonly ExplainedForm[] = [
  {
    name: "lock-without-an-owner",
    lab: "1b",
    sin: 'The key holds only "locked", so after ErrMaybe a client believes that it owns a lock that another client holds.',
    caughtBy: { token: "1b/many-clients-unreliable/1", law: "a-lock-has-one-holder" },
    changes: [lock("kvtest.RandValue(16)", `"locked"`), ...trusting("err == rpc.OK || err == rpc.ErrMaybe")],
  },
  {
    name: "lock-waits-for-itself",
    lab: "1b",
    sin: "Acquire continues only after OK, so after ErrMaybe it waits forever for a lock that it already holds.",
    caughtBy: { token: "1b/lost-reply-of-acquire/1", law: PROGRESS },
    changes: trusting("err == rpc.OK"),
  },
];

const OF_THE_LAYER: readonly ExplainedForm[] = [
  {
    name: "ids-from-a-counter",
    lab: "4a",
    sin: "IDs come from a counter in memory, so after a restart a Submit returns the result of an old entry.",
    caughtBy: { token: "4a/restart-submit/1", law: "a-submit-returns-the-result-of-its-own-request" },
    changes: [
      rsm(`"math/rand"`, `"sync/atomic"`),
      rsm("\tmu sync.Mutex\n", "\tsubmits atomic.Int64\n\tmu sync.Mutex\n"),
      rsm("rand.Int63()", "rsm.submits.Add(1)"),
    ],
  },
  {
    name: "channel-without-a-reader",
    lab: "4a",
    sin: "A Submit that gives up leaves its unbuffered channel behind, and the server stops applying when that entry commits.",
    caughtBy: { token: "4a/followers-refuse/1", law: PROGRESS },
    changes: [rsm("make(chan any, 1)", "make(chan any)"), rsm("\tdefer rsm.removeWaiter(op.Id)\n", "")],
  },
];

const LOCKED = "\tkv.mu.Lock()\n\tdefer kv.mu.Unlock()\n";

const OF_THE_REPLICAS: readonly ExplainedForm[] = [
  {
    name: "wrong-leader-is-no-doubt",
    lab: "4b",
    sin:
      "The clerk returns ErrMaybe only after a lost message, so it returns ErrVersion for a write that a deposed " +
      "leader started.",
    caughtBy: { token: "4b/deposed-with-a-write/1", law: VERSIONS },
    changes: [
      finder("for asked := range f.servers {", "lost := 0\n\tfor range f.servers {"),
      finder("Attempts: asked + 1}\n\t\t}", "Attempts: lost + 1}\n\t\t}\n\t\tif !ok {\n\t\t\tlost++\n\t\t}"),
      finder("Attempts: len(f.servers)", "Attempts: lost"),
    ],
  },
  {
    name: "lock-held-across-submit",
    lab: "4b",
    sin: "A handler holds the server's mutex while it waits in Submit, and DoOp needs that mutex.",
    caughtBy: { token: "4b/basic/1", law: PROGRESS },
    changes: [
      importing(replica, "sync"),
      replica("\tkeys table.Table\n", "\tkeys table.Table\n\tmu sync.Mutex\n"),
      replica("\terr, result := ", `${LOCKED}\terr, result := `),
      replica("\tswitch args := ", `${LOCKED}\tswitch args := `),
    ],
  },
  {
    name: "unregistered-request",
    lab: "4b",
    sin: "The type of a get isn't registered with labgob, so Raft can neither save nor send its entry.",
    caughtBy: { token: "4b/basic/1", law: "submission" },
    changes: [replica("\tlabgob.Register(rpc.GetArgs{})\n", "")],
  },
];

const OF_SNAPSHOTS: readonly ExplainedForm[] = [
  {
    name: "lower-case-field-in-the-snapshot",
    lab: "4c",
    sin: "A key's version is an unexported field, so every key is restored from a snapshot with version 0.",
    caughtBy: { token: "4c/restart/1", law: VERSIONS },
    changes: [
      table("\tVersion rpc.Tversion", "\tversion rpc.Tversion"),
      table("Version: row.Version", "Version: row.version"),
      table("!= row.Version", "!= row.version"),
    ],
  },
  {
    name: "store-is-emptied-after-the-restore",
    lab: "4c",
    sin: "The server creates its map after MakeRSM has restored the snapshot, which erases the restored keys.",
    caughtBy: { token: "4c/restart/1", law: VERSIONS },
    changes: [replica("maxraftstate, kv)\n", "maxraftstate, kv)\n\tkv.keys.Rows = map[string]table.Row{}\n")],
  },
  {
    name: "snapshot-index-one-too-low",
    lab: "4c",
    sin: "The RSM labels each snapshot one entry too early, so a restored server executes that entry twice.",
    caughtBy: { token: "4c/counter/1", law: ORDER },
    changes: [rsm("rsm.rf.Snapshot(index,", "rsm.rf.Snapshot(index-1,")],
  },
  {
    name: "store-restores-itself",
    lab: "4c",
    sin: "The server reads the snapshot at boot and MakeRSM doesn't, so any other service restarts empty.",
    caughtBy: { token: "4c/counter/1", law: ORDER },
    changes: [
      rsm("\t\tsm.Restore(snapshot)\n", ""),
      replica(
        "&KVServer{}\n",
        "&KVServer{}\n\tif persister.SnapshotSize() > 0 {\n\t\tkv.Restore(persister.ReadSnapshot())\n\t}\n",
      ),
    ],
  },
  {
    name: "layer-restores-an-empty-snapshot",
    lab: "4c",
    sin: "MakeRSM calls Restore even if nothing is saved, which only the student's own server tolerates.",
    caughtBy: { token: "4c/counter/1", law: "submission" },
    changes: [
      rsm("len(snapshot) > 0", "snapshot != nil"),
      replica("(data []byte) {\n", "(data []byte) {\n\tif len(data) == 0 {\n\t\treturn\n\t}\n"),
    ],
  },
  {
    name: "only-the-leader-takes-snapshots",
    lab: "4c",
    sin: "Only a leader takes snapshots, so the log of a follower that keeps up grows forever.",
    caughtBy: { token: "4c/snapshot-size/1", law: "state-size" },
    changes: [rsm("if rsm.maxraftstate != -1", "if _, leads := rsm.rf.GetState(); leads && rsm.maxraftstate != -1")],
  },
];

const OF_MOVES: readonly ExplainedForm[] = [
  {
    name: "delete-thaws",
    lab: "5a",
    sin: "A delete also ends the freeze, so the old owner serves an empty shard to a clerk with the old configuration.",
    caughtBy: { token: "5a/join-leave/1", law: VERSIONS },
    changes: [shard("Phase: absent", "Phase: serving")],
  },
  {
    name: "delete-is-stale",
    lab: "5a",
    sin: "A delete with the same number as the freeze is rejected as stale, so the keys stay forever.",
    caughtBy: { token: "5a/delete/1", law: "snapshot-size" },
    changes: [shard("DeleteShardReply {\n\tif args.Num < s.Num", "DeleteShardReply {\n\tif args.Num <= s.Num")],
  },
  {
    name: "map-shared-with-the-log",
    lab: "5a",
    sin: "An install moves the keys out of its request's map, which is still part of Raft's log, so a restart loses them.",
    caughtBy: { token: "5a/shutdown/1", law: "same-command-same-index" },
    changes: [
      group("labgob.Register(shardrpc.InstallShardArgs{})", "labgob.Register(Arrival{})"),
      group(
        "submit(kv, *args, shardrpc.InstallShardReply",
        "submit(kv, Arrival{args.Shard, args.Num, table.Decode[table.Table](args.State).Rows}, shardrpc.InstallShardReply",
      ),
      group("case shardrpc.InstallShardArgs:", "case Arrival:"),
      shard("install(args shardrpc.InstallShardArgs)", "install(args Arrival)"),
      shard(
        "Keys: table.Decode[table.Table](args.State)}",
        `Keys: table.Table{Rows: map[string]table.Row{}}}
        for key, row := range args.Rows {
          s.Keys.Rows[key] = row
          delete(args.Rows, key)
        }`,
      ),
      shard(
        "// install changes",
        `type Arrival struct {
          Shard shardcfg.Tshid
          Num shardcfg.Tnum
          Rows map[string]table.Row
        }

        // install changes`,
      ),
    ],
  },
  {
    name: "clerk-stays-with-a-dead-group",
    lab: "5a",
    sin: "The clerk reads the configuration again only after ErrWrongGroup, so it waits forever for a group that has left.",
    caughtBy: { token: "5a/join-leave/1", law: PROGRESS },
    changes: [shardClerk("\t}\n\tck.config = nil\n", "\t\tck.config = nil\n\t}\n")],
  },
];

const READ_BACK = "claimed, _ = sck.read(nextKey)\n\treturn claimed.String() == next.String()";

const OF_CONTROLLERS: readonly ExplainedForm[] = [
  {
    name: "maybe-is-a-defeat",
    lab: "5b",
    sin: "The controller treats ErrMaybe from its claim as a failure, so the claim remains but the change isn't made.",
    caughtBy: { token: "5b/lost-replies-of-the-store/1", law: "a-controller-returns-when-its-change-is-finished" },
    changes: [controller(READ_BACK, "return false")],
  },
  {
    name: "gives-up-on-a-group",
    lab: "5b",
    sin: "The controller skips a move after five rounds without a reply, and publishes an owner that lacks the shard.",
    caughtBy: { token: "5b/groups-down/1", law: PROGRESS },
    changes: [
      controller("\tfor {\n", "\tfor round := 0; round < 5; round++ {\n"),
      controller("\t\t\treturn false\n\t\t}\n\t}\n", "\t\t\treturn false\n\t\t}\n\t}\n\treturn false\n"),
    ],
  },
  {
    name: "maybe-is-a-victory",
    lab: "5c",
    sin: "The controller treats ErrMaybe from its claim as a success, so two configurations with the same number move shards.",
    caughtBy: { token: "5c/two-claims/1", law: PROGRESS },
    changes: [controller(READ_BACK, "return true")],
  },
  {
    name: "late-controller-publishes",
    lab: "5c",
    sin: "The controller rereads the version before it publishes, so a late controller restores an old configuration.",
    caughtBy: { token: "5c/lapped-at-each-message/1", law: "one-configuration-is-published-for-each-number-in-order" },
    changes: [
      controller("\tsck.write(configKey, next,", "\t_, version = sck.read(configKey)\n\tsck.write(configKey, next,"),
    ],
  },
];

export const WRONG_FORMS: readonly ExplainedForm[] = [
  ...OF_THE_STORE,
  ...OF_THE_LOCK,
  ...OF_THE_LAYER,
  ...OF_THE_REPLICAS,
  ...OF_SNAPSHOTS,
  ...OF_MOVES,
  ...OF_CONTROLLERS,
];
