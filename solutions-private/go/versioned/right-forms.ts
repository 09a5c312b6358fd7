/**
 * Correct, model-written variants of the reference that differ in the ways that students' designs do. Each is a list of changes.
 */
import type { GoChange } from "../wrong-forms";
import {
  controller,
  group,
  groupClerk,
  importing,
  messages,
  moveMessages,
  replica,
  replicaClerk,
  rsm,
  shard,
  storeClerk,
} from "./form-files";

interface RightForm {
  name: string;
  /** The lab parts whose tests exercise the difference. */
  labs: readonly string[];
  /** The difference, in one sentence. */
  design: string;
  changes: readonly GoChange[];
}

const SHARD_LABS = ["5a", "5b", "5c"];

const EXTRA_RPC: RightForm = {
  name: "extra-rpc-and-fields",
  labs: ["1a", "1b", "4b", "4c", ...SHARD_LABS],
  design: "Puts and replies have more fields, and the controller asks the old owner whether a move is already done.",
  changes: [
    messages("type PutArgs struct {", "type PutArgs struct {\n\tRequestId int64"),
    messages("type PutReply struct {", "type PutReply struct {\n\tServer int"),
    ...[storeClerk, replicaClerk, groupClerk].flatMap((clerk) => [
      importing(clerk, "math/rand"),
      clerk("rpc.PutArgs{", "rpc.PutArgs{RequestId: rand.Int63(), "),
    ]),
    moveMessages(
      "// DeleteShardArgs tells",
      `type HasLeftArgs struct {
        Shard shardcfg.Tshid
        Num shardcfg.Tnum
      }

      type HasLeftReply struct {
        HasLeft bool
        Err rpc.Err
      }

      // DeleteShardArgs tells`,
    ),
    group("\trsm    *rsm.RSM\n", "\tme int\n\trsm *rsm.RSM\n"),
    group("\tkv := &KVServer{}", "\tlabgob.Register(shardrpc.HasLeftArgs{})\n\tkv := &KVServer{me: me}"),
    group("rpc.PutReply{Err: rpc.ErrWrongLeader})", "rpc.PutReply{Err: rpc.ErrWrongLeader})\n\treply.Server = kv.me"),
    group(
      "// submit returns",
      `func (kv *KVServer) HasLeft(args *shardrpc.HasLeftArgs, reply *shardrpc.HasLeftReply) {
        *reply = submit(kv, *args, shardrpc.HasLeftReply{Err: rpc.ErrWrongLeader})
      }

      // submit returns`,
    ),
    group(
      "\tcase rpc.PutArgs:",
      `case shardrpc.HasLeftArgs:
        s := kv.shards[args.Shard]
        return shardrpc.HasLeftReply{HasLeft: s.Phase == absent && s.Num >= args.Num, Err: rpc.OK}
      case rpc.PutArgs:`,
    ),
    groupClerk(
      "// DeleteShard lets",
      `func (ck *Clerk) HasLeft(s shardcfg.Tshid, num shardcfg.Tnum) bool {
        args := shardrpc.HasLeftArgs{Shard: s, Num: num}
        return leader.Ask(ck.finder, "KVServer.HasLeft", &args, func(r shardrpc.HasLeftReply) rpc.Err { return r.Err }).Reply.HasLeft
      }

      // DeleteShard lets`,
    ),
    controller("\tvar state []byte\n", "\tif from.HasLeft(shard, next.Num) {\n\t\treturn\n\t}\n\tvar state []byte\n"),
  ],
};

const OTHER_KEYS: RightForm = {
  name: "other-keys-and-encoding",
  labs: SHARD_LABS,
  design:
    'Configurations are stored as base64-encoded gob, and the key "config" holds the claimed one, not the published one.',
  changes: [
    importing(controller, "encoding/base64", "6.5840/kvsrv1/table"),
    controller(`configKey = "config"`, `configKey = "ctl/committed"`),
    controller(`nextKey = "next"`, `nextKey = "config"`),
    controller("key, cfg.String(), version", "key, base64.StdEncoding.EncodeToString(table.Encode(cfg)), version"),
    controller(
      "return shardcfg.FromString(text), version",
      `data, _ := base64.StdEncoding.DecodeString(text)
      cfg := table.Decode[shardcfg.ShardConfig](data)
      return cfg.Copy(), version`,
    ),
  ],
};

const OTHER_REFUSALS: RightForm = {
  name: "other-answers-to-stale-steps",
  labs: SHARD_LABS,
  design: "A late freeze gets ErrWrongGroup, and a late install or delete gets OK and does nothing.",
  changes: [
    shard("Num: s.Num, Err: rpc.ErrVersion", "Num: s.Num, Err: rpc.ErrWrongGroup"),
    shard("InstallShardReply{Err: rpc.ErrVersion}", "InstallShardReply{Err: rpc.OK}"),
    shard("DeleteShardReply{Err: rpc.ErrVersion}", "DeleteShardReply{Err: rpc.OK}"),
  ],
};

const EMPTY_FREEZE: RightForm = {
  name: "deleted-shard-freezes-empty",
  labs: SHARD_LABS,
  design: "Freezing a deleted shard returns OK with no keys, and the new owner ignores the install that follows.",
  changes: [
    shard(
      "\tif args.Num < s.Num || ",
      `if args.Num == s.Num && s.Phase == absent {
        return shardrpc.FreezeShardReply{Num: s.Num, Err: rpc.OK}
      }
      if args.Num < s.Num || `,
    ),
  ],
};

const MOVE = "sck.move(shardcfg.Tshid(shard), old, next)";
const EACH_SHARD = "\tfor shard, owner := range next.Shards {";
const PUBLISH = "\t// If this write fails";

const PARALLEL_MOVES: RightForm = {
  name: "moves-in-parallel",
  labs: SHARD_LABS,
  design: "Each shard moves in a goroutine of its own.",
  changes: [
    importing(controller, "sync"),
    controller(EACH_SHARD, `\tvar moves sync.WaitGroup\n${EACH_SHARD}`),
    controller(
      MOVE,
      `moves.Add(1)
      go func(shard int) {
        defer moves.Done()
        ${MOVE}
      }(shard)`,
    ),
    controller(PUBLISH, `\tmoves.Wait()\n${PUBLISH}`),
  ],
};

const PUBLISHES_EARLY: RightForm = {
  name: "publishes-before-deleting",
  labs: SHARD_LABS,
  design:
    "The controller publishes before it deletes, and a third key tells its successor which deletes may be pending.",
  changes: [
    controller(`nextKey = "next"`, `nextKey = "next"\n\tcleanedKey = "cleaned"`),
    controller("\tsck.write(nextKey, cfg, 0)\n", "\tsck.write(nextKey, cfg, 0)\n\tsck.write(cleanedKey, cfg, 0)\n"),
    // A change's deletes finish before the next change is claimed. A controller that loses the claim helps to finish the change,
    // so its caller can safely shut a group down.
    controller(
      "\tif sck.claim(next) {\n\t\tsck.finish(next)\n\t}\n",
      "\tsck.InitController()\n\tsck.claim(next)\n\tsck.InitController()\n",
    ),
    controller("old, version := sck.read(configKey)", "old, version := sck.read(cleanedKey)"),
    controller(EACH_SHARD, `\tif published, version := sck.read(configKey); published.Num < next.Num {\n${EACH_SHARD}`),
    controller(
      "\tsck.write(configKey, next, version)\n",
      `sck.write(configKey, next, version)
      }
      for shard, owner := range next.Shards {
        if s := shardcfg.Tshid(shard); owner != old.Shards[s] {
          from := sck.ownerOf(s, old)
          sck.insist(next.Num, func() rpc.Err { return from.DeleteShard(s, next.Num) })
        }
      }
      sck.write(cleanedKey, next, version)
      `,
    ),
    controller("\tremove := func() rpc.Err { return from.DeleteShard(shard, next.Num) }\n", ""),
    controller(" && sck.insist(next.Num, install) {", " {"),
    controller("sck.insist(next.Num, remove)", "sck.insist(next.Num, install)"),
    controller("if sck.Query().Num >= num {", "if cleaned, _ := sck.read(cleanedKey); cleaned.Num >= num {"),
  ],
};

/** The server submits and registers a pointer to a get or a put. */
function byPointer(server: typeof replica, type: "Get" | "Put"): GoChange[] {
  return [
    server(`Register(rpc.${type}Args{})`, `Register(&rpc.${type}Args{})`),
    server(`*args, rpc.${type}Reply`, `args, rpc.${type}Reply`),
    server(`case rpc.${type}Args:`, `case *rpc.${type}Args:`),
  ];
}

const OWN_ENTRIES: RightForm = {
  name: "no-ops-and-pointers",
  labs: ["4a", "4b", "4c", ...SHARD_LABS],
  design:
    "The RSM starts a no-op in each term that its server leads, and gets and puts are stored in the log as pointers.",
  changes: [
    rsm("\tgo rsm.applyAll()\n", "\tgo rsm.applyAll()\n\tgo rsm.startNoOps()\n"),
    rsm(
      "func (rsm *RSM) apply(op Op) {\n",
      `func (rsm *RSM) startNoOps() {
        for startedIn := 0; ; {
          select {
          case <-rsm.stopped:
            return
          case <-time.After(2 * leadershipCheck):
          }
          if term, leads := rsm.rf.GetState(); leads && term > startedIn {
            _, startedIn, _ = rsm.rf.Start(Op{})
          }
        }
      }

      func (rsm *RSM) apply(op Op) {
        if op.Req == nil {
          return
        }
      `,
    ),
    ...[replica, group].flatMap((server) => [...byPointer(server, "Get"), ...byPointer(server, "Put")]),
    replica(".Get(args)", ".Get(*args)"),
    replica(".Put(args)", ".Put(*args)"),
    group(".get(args)", ".get(*args)"),
    group(".put(args)", ".put(*args)"),
  ],
};

const GIVES_UP_IN_TIME: RightForm = {
  name: "group-clerk-gives-up-after-2-s",
  labs: SHARD_LABS,
  design: "A group's clerk retries for 2 s, and then returns ErrWrongGroup although no server has returned that error.",
  changes: [
    importing(groupClerk, "time"),
    ...["Get", "Put", "FreezeShard", "InstallShard", "DeleteShard"].map((method) =>
      groupClerk(`leader.Ask(ck.finder, "KVServer.${method}"`, `askAWhile(ck.finder, "KVServer.${method}"`),
    ),
    groupClerk(
      "// DeleteShard lets",
      `func askAWhile[Reply any](f *leader.Finder, method string, args any, errOf func(Reply) rpc.Err) leader.Answer[Reply] {
        attempts := 0
        for began := time.Now(); time.Since(began) < 2*time.Second; {
          answer := leader.Ask(f, method, args, errOf)
          attempts += answer.Attempts
          if answer.Err != rpc.ErrWrongLeader {
            answer.Attempts = attempts
            return answer
          }
        }
        return leader.Answer[Reply]{Err: rpc.ErrWrongGroup, Attempts: attempts}
      }

      // DeleteShard lets`,
    ),
    controller("err != rpc.ErrWrongLeader", "err != rpc.ErrWrongGroup"),
  ],
};

const CLAIMS_AGAIN: RightForm = {
  name: "claims-again-ten-times",
  labs: ["5b"],
  design: "After ErrMaybe the controller writes its claim again until it gets OK, and gives up after ten tries.",
  changes: [
    controller(
      "\tclaimed, _ = sck.read(nextKey)\n\treturn claimed.String() == next.String()",
      `for tries := 0; tries < 10; tries++ {
        if claimed, version = sck.read(nextKey); claimed.String() != next.String() {
          return false
        }
        if sck.write(nextKey, next, version) == rpc.OK {
          return true
        }
      }
      return false`,
    ),
  ],
};

const WATCHES_THE_TERM: RightForm = {
  name: "watcher-ends-all-submits",
  labs: ["4a", "4b", "4c", "5a"],
  design:
    "A goroutine polls the term every 300 ms, and ends all waiting submits when it has changed, also on a leader.",
  changes: [
    rsm("\tgo rsm.applyAll()\n", "\tgo rsm.applyAll()\n\tgo rsm.watchTerm()\n"),
    rsm("case result := <-done:\n", "case result, isOpen := <-done:\nif !isOpen { return rpc.ErrWrongLeader, nil }\n"),
    rsm(
      "func (rsm *RSM) applyAll() {",
      `func (rsm *RSM) watchTerm() {
        for seen := 0; ; {
          select {
          case <-rsm.stopped:
            return
          case <-time.After(6 * leadershipCheck):
          }
          term, _ := rsm.rf.GetState()
          rsm.mu.Lock()
          for id, done := range rsm.waiters {
            if term != seen {
              close(done)
              delete(rsm.waiters, id)
            }
          }
          rsm.mu.Unlock()
          seen = term
        }
      }

      func (rsm *RSM) applyAll() {`,
    ),
  ],
};

const READS_WHEN_MADE: RightForm = {
  name: "clerk-queries-in-its-constructor",
  labs: ["5a"],
  design: "MakeClerk counts the clerks in a global, and needs a configuration to exist.",
  changes: [
    ["shardkv1/clerks.go", "", "package shardkv\nvar clerks int"],
    [
      "shardkv1/client.go",
      "return &Clerk{clnt: clnt, sck: sck,",
      "clerks++\nreturn &Clerk{clnt: clnt, sck: sck, config: sck.Query(),",
    ],
  ],
};

export const RIGHT_FORMS: readonly RightForm[] = [
  EXTRA_RPC,
  OTHER_KEYS,
  OTHER_REFUSALS,
  EMPTY_FREEZE,
  PARALLEL_MOVES,
  PUBLISHES_EARLY,
  OWN_ENTRIES,
  GIVES_UP_IN_TIME,
  CLAIMS_AGAIN,
  WATCHES_THE_TERM,
  READS_WHEN_MADE,
];
