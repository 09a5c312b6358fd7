/** Bugs from public reports on membership changes, planted by a model in the three designs. */
import type { Mutant } from "../change";

export const reported: readonly Omit<Mutant, "rule">[] = [
  {
    name: "removals-skip-the-pending-check",
    folder: "members/drops-at-once",
    lab: "6a",
    sin: "An open change blocks the next one only if both add a server.",
    source: "https://github.com/RedisLabs/raft/commit/da936a95bb8f89ce55708dfd6156f3ca08773a3f",
    changes: [
      {
        find: "    return changed.length <= 1 && !this.isChangeOpen &&",
        replace:
          "    const isAdding =\n      this.isChangeOpen && this.voters.length > this.log.configurationAt(this.log.configuration.index - 1).voters.length;\n    const mustWait = isAdding && voters.length > this.voters.length;\n    return changed.length <= 1 && !mustWait &&",
      },
    ],
  },
  {
    name: "change-permit-survives-reelection",
    folder: "members/catches-up",
    lab: "6a",
    sin: "A server that once saw an entry of its then-current term committed accepts changes at once in every later term that it leads.",
    source: "https://github.com/rabbitmq/ra/commit/cc797663e579bc3b3ac39c7ac487db6c3eeb6f8d",
    changes: [
      {
        find: "  private isKilled = false;\n",
        replace: "  private isKilled = false;\n  private isChangePermitted = false;\n",
      },
      {
        find: "      const index = ++this.commitIndex;\n",
        replace:
          "      const index = ++this.commitIndex;\n      if (this.termAt(index) === this.currentTerm) this.isChangePermitted = true;\n",
      },
      {
        find: "this.termAt(this.commitIndex) !== this.currentTerm",
        replace: "!this.isChangePermitted",
      },
    ],
  },
  {
    name: "truncation-keeps-configuration",
    folder: "members/drops-at-once",
    lab: "6a",
    sin: "A server keeps the voters of a change that was cut from its log.",
    source: "https://github.com/camunda/camunda/issues/57393",
    changes: [
      {
        find: "    if (this.configuration.index > this.lastIndex) this.configuration = this.configurationAt(this.lastIndex);",
        replace:
          "    if (this.configuration.index > this.lastIndex) this.configuration.index = this.configurationAt(this.lastIndex).index;",
      },
      {
        find: "    this.base = base;\n    this.configuration = this.configurationAt(this.lastIndex);\n",
        replace: "    this.base = base;\n",
      },
      {
        find: "      this.log.rebase({ index, term, voters });\n",
        replace:
          "      this.log.rebase({ index, term, voters });\n      this.log.configuration = this.log.configurationAt(this.log.lastIndex);\n",
      },
    ],
  },
  {
    name: "any-truncation-rolls-back",
    folder: "members/catches-up",
    lab: "6a",
    sin: "Any log conflict undoes the open change, even if its entry stays in the log.",
    source: "https://github.com/canonical/raft/commit/ba78d99a14251a6dcc12390e6048fc31205893d1",
    changes: [
      {
        find: "    this.log.length = this.position(index);\n",
        replace: "    if (index > this.lastIndex) return;\n    this.log.length = this.position(index);\n",
      },
      {
        find: "if (this.config.index >= index) this.config = this.configAt(this.lastIndex);",
        replace: "if (this.isChangeOpen) this.config = this.configAt(Math.min(this.config.index - 1, this.lastIndex));",
      },
      {
        find: "    this.base = base;\n    this.config = this.configAt(this.lastIndex);\n",
        replace: "    this.base = base;\n",
      },
      {
        find: "      this.compact({ index, term, voters }, data);\n",
        replace:
          "      this.compact({ index, term, voters }, data);\n      this.config = this.configAt(this.lastIndex);\n",
      },
    ],
  },
  {
    name: "snapshot-takes-newest-configuration",
    folder: "members/pre-vote",
    lab: "6b",
    sin: "A snapshot stores the newest voters instead of those at its last index.",
    source: "https://github.com/canonical/raft/issues/250",
    changes: [
      {
        find: "voters: this.log.votersAt(index) }",
        replace: "voters: this.log.configuration.voters }",
      },
    ],
  },
  {
    name: "second-snapshot-forgets-configuration",
    folder: "members/drops-at-once",
    lab: "6b",
    sin: "A snapshot gets the initial voters if the entries that it drops hold no change.",
    source: "https://github.com/databendlabs/openraft/commit/dba24036cda834e8c970d2561b1ff435afd93165",
    changes: [
      {
        find: "    this.log.rebase({ index, term: this.log.termAt(index), voters: this.log.configurationAt(index).voters });",
        replace:
          "    const found = this.log.configurationAt(index);\n    const voters = found.index > this.log.base.index ? found.voters : [...this.peers.keys()];\n    this.log.rebase({ index, term: this.log.termAt(index), voters });",
      },
      {
        find: "    this.base = base;\n    this.configuration = this.configurationAt(this.lastIndex);\n",
        replace: "    this.base = base;\n",
      },
      {
        find: "      this.log.rebase({ index, term, voters });\n",
        replace:
          "      this.log.rebase({ index, term, voters });\n      this.log.configuration = this.log.configurationAt(this.log.lastIndex);\n",
      },
    ],
  },
  {
    name: "installed-snapshot-uses-own-configuration",
    folder: "members/pre-vote",
    lab: "6b",
    sin: "A server stores a received snapshot with the voters from its own old log.",
    source: "https://github.com/async-raft/async-raft/issues/133",
    changes: [
      {
        find: "voters: args.voters }",
        replace: "voters: this.log.votersAt(args.lastIncludedIndex) }",
      },
    ],
  },
  {
    name: "purged-configuration-outranks-snapshot",
    folder: "members/catches-up",
    lab: "6b",
    sin: "A change that a received snapshot discards stays in force if its index is above that of the snapshot's change.",
    source: "https://github.com/databendlabs/openraft/issues/1808",
    changes: [
      {
        find: "  data: string;\n",
        replace: "  configIndex: number;\n  data: string;\n",
      },
      {
        find: "interface LogBase extends Configuration {\n",
        replace: "interface LogBase extends Configuration {\n  configIndex: number;\n",
      },
      {
        find: "{ index: 0, term: 0,",
        replace: "{ index: 0, term: 0, configIndex: 0,",
      },
      {
        find: "    this.compact({ index, term: this.termAt(index), voters: this.configAt(index).voters }, snapshot);",
        replace:
          "    const { index: configIndex, voters } = this.configAt(index);\n    this.compact({ index, term: this.termAt(index), voters, configIndex }, snapshot);",
      },
      {
        find: "    this.log.length = this.position(index);\n",
        replace: "    if (index > this.lastIndex) return;\n    this.log.length = this.position(index);\n",
      },
      {
        find: "    this.base = base;\n    this.config = this.configAt(this.lastIndex);\n",
        replace: "    this.base = base;\n",
      },
      {
        find: "let index = last;",
        replace: "let index = Math.min(last, this.lastIndex);",
      },
      {
        find: "    return this.base;",
        replace: "    return { index: this.base.configIndex, voters: this.base.voters };",
      },
      {
        find: "      voters: this.base.voters,\n",
        replace: "      voters: this.base.voters,\n      configIndex: this.base.configIndex,\n",
      },
      {
        find: "      this.compact({ index, term, voters }, data);\n",
        replace:
          "      this.compact({ index, term, voters, configIndex: args.configIndex }, data);\n      if (args.configIndex >= this.config.index) this.config = this.configAt(this.lastIndex);\n",
      },
    ],
  },
  {
    name: "restart-forgets-uncommitted-configuration",
    folder: "members/catches-up",
    lab: "6a",
    sin: "A restarted server goes by the last voters that it knew to be committed, and ignores a newer change in its log until that commits.",
    source: "https://github.com/camunda/camunda/pull/62837",
    changes: [
      {
        find: "interface SavedState {\n",
        replace: "interface SavedState {\n  committedConfig: Configuration;\n",
      },
      {
        find: "  private log: LogEntry[] = [];\n",
        replace: "  private log: LogEntry[] = [];\n  private committedConfig: Configuration;\n",
      },
      {
        find: "    const saved = persister.readRaftState();\n",
        replace: "    this.committedConfig = this.base;\n    const saved = persister.readRaftState();\n",
      },
      {
        find: "    this.config = this.configAt(this.lastIndex);\n    this.resetElectionTimer();",
        replace: "    this.config = this.committedConfig;\n    this.resetElectionTimer();",
      },
      {
        find: "    this.base = base;\n    this.config = this.configAt(this.lastIndex);\n",
        replace:
          "    this.base = base;\n    if (base.index > this.committedConfig.index) this.committedConfig = base;\n",
      },
      {
        find: "      this.compact({ index, term, voters }, data);\n",
        replace:
          "      this.compact({ index, term, voters }, data);\n      this.config = this.configAt(this.lastIndex);\n",
      },
      {
        find: "      const index = ++this.commitIndex;\n",
        replace:
          "      const index = ++this.commitIndex;\n      const { command } = this.log[this.position(index)];\n      if (isVoterChange(command) && index > this.committedConfig.index) {\n        this.committedConfig = { index, voters: command.voters };\n        if (index > this.config.index) this.config = this.committedConfig;\n        this.persist();\n      }\n",
      },
      {
        find: "base, log } = this;",
        replace: "base, log, committedConfig } = this;",
      },
      {
        find: "base, log } satisfies",
        replace: "base, log, committedConfig } satisfies",
      },
      {
        find: "    this.log = state.log;\n",
        replace: "    this.log = state.log;\n    this.committedConfig = state.committedConfig;\n",
      },
    ],
  },
  {
    name: "no-vote-for-unknown-candidate",
    folder: "members/pre-vote",
    lab: "6a",
    sin: "A server refuses votes and pre-votes to a candidate that it doesn't know as a voter.",
    source: "https://github.com/camunda/camunda/issues/57386",
    changes: [
      {
        find: "const wouldVote = ",
        replace: "const wouldVote = this.isVoter(args.candidateId) && ",
      },
      {
        find: "const voteGranted = ",
        replace: "const voteGranted = this.isVoter(args.candidateId) && ",
      },
    ],
  },
  {
    name: "pending-removal-never-campaigns",
    folder: "members/drops-at-once",
    lab: "6a",
    sin: "A server stops starting elections as soon as its removal is in its log, committed or not.",
    source: "https://github.com/cowsql/raft/issues/150",
    changes: [
      {
        find: "if (this.mayLead()) this.startElection();",
        replace: "if (this.voters.includes(this.me)) this.startElection();",
      },
    ],
  },
  {
    name: "leaving-leader-counts-its-copy",
    folder: "members/catches-up",
    lab: "6a",
    sin: "A leader that is removing itself still counts its own copy toward a commit.",
    source: "https://github.com/RedisLabs/raft/pull/13",
    changes: [
      {
        find: "this.config.voters.map((id) => (id === this.me ? this.lastIndex : this.followers[id].matchIndex));",
        replace:
          "[this.lastIndex, ...without(this.config.voters, [this.me]).map((id) => this.followers[id].matchIndex)];",
      },
      {
        find: "Math.floor(matches.length / 2)",
        replace: "Math.floor(this.config.voters.length / 2)",
      },
    ],
  },
  {
    name: "removed-leader-keeps-leading",
    folder: "members/pre-vote",
    lab: "6a",
    sin: "A leader whose removal is committed refuses commands but never steps down.",
    source: "https://github.com/etcd-io/raft/pull/77",
    changes: [
      {
        find: "    if (!this.isRetired()) return;\n    this.sendHeartbeats();\n    this.becomeFollower();\n",
        replace: "",
      },
      {
        find: 'if (this.role !== "leader") return { index',
        replace: 'if (this.role !== "leader" || this.isRetired()) return { index',
      },
    ],
  },
  {
    name: "rejection-from-removed-peer-crashes",
    folder: "members/drops-at-once",
    lab: "6a",
    sin: "A leader handles a rejection from a server that it has just removed by using a progress record that is gone.",
    source: "https://github.com/rabbitmq/ra/commit/56e2f0e2c999a09d95f35650c4c2dcde80db04a6",
    changes: [
      {
        find: "    const { payloads } = follower;\n",
        replace: "    const { payloads } = follower;\n    const term = this.currentTerm;\n",
      },
      {
        find: "    if (reply === undefined || !this.heedsRepliesFrom(follower.server)) return;\n    this.observeTerm(reply.term);\n    if (!this.isCurrent(follower)) return;\n",
        replace:
          '    if (reply === undefined) return;\n    if (this.heedsRepliesFrom(follower.server)) this.observeTerm(reply.term);\n    if (this.role !== "leader" || this.currentTerm !== term) return;\n    if (reply.success && !this.isCurrent(follower)) return;\n',
      },
      {
        find: "this.recordConflict(follower, reply.conflictIndex)",
        replace: "this.recordConflict(this.progress.get(follower.server)!, reply.conflictIndex)",
      },
    ],
  },
  {
    name: "old-removal-retires-returning-server",
    folder: "members/drops-at-once",
    lab: "6a",
    sin: "A server that applies its old removal stops voting and campaigning, though a later entry in its log adds it again.",
    source: "https://github.com/goraft/raft/issues/108",
    changes: [
      {
        find: "class Log {\n",
        replace: "class Log {\n  onChange?: (voters: number[]) => void;\n",
      },
      {
        find: "    this.entries.push(entry);\n",
        replace:
          "    this.entries.push(entry);\n    if (isVoterChange(entry.command)) this.onChange?.(entry.command.voters);\n",
      },
      {
        find: "  private isKilled = false;\n",
        replace: "  private isKilled = false;\n  private isRetired = false;\n",
      },
      {
        find: "    this.commitIndex = this.log.base.index;\n",
        replace:
          "    this.commitIndex = this.log.base.index;\n    this.log.onChange = (voters) => {\n      if (voters.includes(me)) this.isRetired = false;\n    };\n",
      },
      {
        find: "      this.log.rebase({ index, term, voters });\n",
        replace: "      this.log.rebase({ index, term, voters });\n      this.log.onChange?.(voters);\n",
      },
      {
        find: "      const index = ++this.commitIndex;\n",
        replace:
          "      const index = ++this.commitIndex;\n      const { command } = this.log.at(index);\n      if (isVoterChange(command) && !command.voters.includes(this.me)) {\n        if (this.log.configurationAt(index - 1).voters.includes(this.me)) this.isRetired = true;\n      }\n",
      },
      {
        find: "const voteGranted = ",
        replace: "const voteGranted = !this.isRetired && ",
      },
      {
        find: "if (this.mayLead()) this.startElection();",
        replace: "if (!this.isRetired && this.mayLead()) this.startElection();",
      },
    ],
  },
  {
    name: "commit-majority-of-all-servers",
    folder: "members/pre-vote",
    lab: "6a",
    sin: "A commit needs as many voters as make a majority of all servers, removed ones included.",
    source: "https://github.com/RedisLabs/raft/commit/c4de21ed19371afe30b32686d9a9f45450c350a3",
    changes: [
      {
        find: "      if (this.hasQuorum(({ matchIndex }) => matchIndex >= index)) this.commit(index);",
        replace:
          "      const holders = [this.me, ...this.followers.filter(({ matchIndex }) => matchIndex >= index).map(({ id }) => id)];\n      if (2 * holders.filter((server) => this.isVoter(server)).length > this.peers.length) this.commit(index);",
      },
    ],
  },
];
