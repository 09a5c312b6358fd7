/**
 * Lists, by package, the names that the files of MIT's Go labs declare in any edition from 2020 to 2026. A student's
 * code can use any of them, so a compile error about one is the kit's fault.
 *
 * `go test` compiles a package together with the course's tester, so any file may use the tester's names. If such a
 * name is undefined, the build drops the code that needs it. If a server can reach that code, the submission gets no
 * grade instead. The kit doesn't compile the submitted tester, because many submissions lack it, and it needs the
 * course's whole network. Stubs that panic would turn a gap in the kit into a failed test.
 */

const PERSISTER = `Persister MakePersister Persister.Copy Persister.Checkpoint Persister.Save Persister.SaveRaftState
  Persister.SaveSnapshot Persister.SaveStateAndSnapshot Persister.ReadRaftState Persister.ReadSnapshot Persister.RaftStateSize Persister.SnapshotSize`;

/**
 * The kit declares the `provided` names too. It lacks the `missing` ones, which belong to the course's tester and which
 * no server needs.
 */
const NAMES: Readonly<Record<string, { provided: string; missing: string }>> = {
  raft: {
    provided: `${PERSISTER} Persister.mu Persister.raftstate Persister.snapshot clone randstring makeSeed ncpu_once
      SnapShotInterval MAXLOGSIZE RaftElectionTimeout useRaftStateMachine GetStateArgs GetStateReply StartArgs StartReply`,
    missing: `config make_config internalChurn snapcommon Test makeTest rfsrv newRfsrv NewRfsrv Itester Rfproxy newRfproxy
      IraftServer raftServer newRaftServer TesterProxy newTesterProxy CheckLogsArgs CheckLogsReply IngestLogArgs IngestLogReply ApplyErrArgs ApplyErrReply`,
  },
  kvraft: {
    provided:
      "randstring makeSeed random_handles ncpu_once electionTimeout linearizabilityCheckTimeout NextValue t0 Gid",
    missing: `config make_config OpLog checkClntAppends checkConcurrentAppends partitioner run_client
      spawn_clients_and_wait GenericTest GenericTestLinearizability GenericTestSpeed Test MakeTest`,
  },
  kvsrv: { provided: "", missing: "TestKV MakeTestKV" },
  rsm: {
    provided: "Inc IncRep IncRep.N Dec Null NullRep NSRV NSEC Gid",
    missing: `Test makeTest Leader rsmSrv makeRsmSrv newRSMSrv NewRSMSrv IRSMServer rsmServer newRSMServer RSMproxy newRSMproxy
      SubmitArgs SubmitReply GetCounterArgs GetCounterReply`,
  },
  shardkv: { provided: "Controler NSRV INTERGRPDELAY", missing: "Test MakeTest MakeTestMaxRaft MakeTestLeases" },
  kvtest1: {
    provided: `ElectionTimeout RandValue MakeKeys IKVClerk IKVClerk.Get IKVClerk.Put TestClerk TestClerk.IKVClerk TestClerk.Clnt`,
    missing: "TestClerk.Cfg IClerkMaker Test MakeTest ClntRes Fclnt EntryV EntryN OpLog Get Put",
  },
  shardcfg: {
    provided: `Tshid Tnum NShards NumFirst Gid1 Key2Shard ShardConfig MakeShardConfig FromString ShardConfig.Num ShardConfig.Shards
      ShardConfig.Groups ShardConfig.String ShardConfig.Copy ShardConfig.GidServers ShardConfig.IsMember`,
    missing: `ShardConfig.Rebalance ShardConfig.Join ShardConfig.Leave ShardConfig.JoinBalance ShardConfig.LeaveBalance
      ShardConfig.CheckConfig`,
  },
  labgob: {
    provided: `LabEncoder NewEncoder LabEncoder.Encode LabEncoder.EncodeValue LabDecoder NewDecoder LabDecoder.Decode Register
      RegisterName`,
    missing: "",
  },
  labrpc: {
    provided: "ClientEnd ClientEnd.Call SHORTDELAY LONGDELAY MAXDELAY Marshall Unmarshall",
    missing:
      "ClientEnd.SetCall ClientEnd.Forward Fcall Fdispatch Network MakeNetwork Server MakeServer Service MakeService",
  },
  raftapi: {
    provided: `Raft Raft.Start Raft.GetState Raft.Snapshot Raft.PersistBytes ApplyMsg ApplyMsg.CommandValid ApplyMsg.Command
      ApplyMsg.CommandIndex ApplyMsg.SnapshotValid ApplyMsg.Snapshot ApplyMsg.SnapshotTerm ApplyMsg.SnapshotIndex`,
    missing: "Raft.Kill",
  },
  tester1: {
    provided: `${PERSISTER} Tgid GRP0 IService ServerName Randstring MaxRaftState UseRaftStateMachine Clnt Clnt.Call TesterClnt
      COLOR_INFO COLOR_NEUTRAL COLOR_SUCCESS COLOR_FAILURE COLOR_FAULT COLOR_USER TAG_CHECKER TAG_PARTITION TAG_INFO
      Annotate AnnotatePoint AnnotatePointColor AnnotateInterval AnnotateIntervalColor AnnotateContinuous
      AnnotateContinuousColor AnnotateContinuousEnd AnnotateInfo AnnotateInfoInterval PostAnnotatorInfoInterval
      AnnotateCheckerBegin AnnotateCheckerEnd AnnotateCheckerSuccess AnnotateCheckerFailure AnnotateCheckerNeutral
      AnnotateCheckerFailureBeforeExit AnnotateTest AnnotateConnection AnnotateTwoPartitions AnnotateClearFailure
      AnnotateShutdown AnnotateShutdownAll AnnotateRestart AnnotateRestartAll GetAnnotateTimestamp GetAnnotatorTimestamp
      GetAnnotationFinalized SetAnnotationFinalized`,
    missing: `Config MakeConfig Groups ServerGrp Server Clnts FstartServer Annotation FinalizeAnnotations CheckerBegin
      Continuous FrameworkInfo InitDaemon DaemonClnt DaemonSrv TesterRPC InitArgs InitReply ForwardArgs ForwardReply
      MemSizeArgs MemSizeReply StateSizeArgs StateSizeReply CheckpointPersisterArgs CheckpointPersisterReply
      GetAnnotatorTimestampArgs GetAnnotatorTimestampReply PostAnnotatorPointArgs PostAnnotatorPointReply
      PostAnnotatorInfoIntervalArgs PostAnnotatorInfoIntervalReply Clnt.ConnectAll Clnt.ConnectTo Clnt.Disconnect Clnt.DisconnectAll`,
  },
};

/** Maps aliases to the keys of NAMES. Since 2025, most folders are named after their package, followed by a 1. */
const OTHER_NAMES: Readonly<Record<string, string>> = {
  raft1: "raft",
  kvraft1: "kvraft",
  raftkv: "kvraft",
  shardkv1: "shardkv",
  tester: "tester1",
  kvtest: "kvtest1",
};

/** Returns the course's names in a package, given its name or its folder's name. A member is written `Type.Member`. */
export function courseNamesIn(pkg: string): { provided: string[]; missing: string[] } {
  const { provided = "", missing = "" } = NAMES[OTHER_NAMES[pkg] ?? pkg] ?? {};
  return { provided: provided.match(/\S+/g) ?? [], missing: missing.match(/\S+/g) ?? [] };
}

/** Whether the course declares this name in this package. If so, a build that can't find it is the kit's fault. */
export function isCourseName(pkg: string, name: string): boolean {
  const { provided, missing } = courseNamesIn(pkg);
  return provided.includes(name) || missing.includes(name);
}

/** The course's names that the kit doesn't declare, from all packages. A member is written without its type. */
export const MISSING_NAMES: readonly string[] = Object.values(NAMES).flatMap(
  ({ missing }) => missing.match(/\w+(?!\S)/g) ?? [],
);
