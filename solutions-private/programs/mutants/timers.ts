/** Mutants that start elections or send heartbeats at the wrong times. */
import type { Mutant } from "../change";
import { preVote } from "../variants/variants";

export const timers: readonly Mutant[] = [
  {
    name: "timer-reset-by-any-request-vote",
    lab: "2a",
    sin: "The election timer is reset by every RequestVote, whether the vote is granted or not.",
    rule: "timer-reset-by-the-right-things",
    source: "Raft §5.2, Figure 2 (Rules for Followers)",
    changes: [
      {
        find: `    const free = this.votedFor === null`,
        replace: `    if (this.role !== "leader") this.resetElectionTimer();\n    const free = this.votedFor === null`,
      },
    ],
  },
  {
    name: "timer-reset-by-refused-vote",
    lab: "2b",
    sin: "The election timer is reset by a RequestVote of the current term although the vote is refused.",
    rule: "timer-reset-by-the-right-things",
    source: "Raft §5.2, Figure 2 (Rules for Followers)",
    changes: [
      {
        find: `    if (voteGranted) {`,
        replace: `    if (args.term === this.currentTerm && this.role !== "leader") this.resetElectionTimer();\n    if (voteGranted) {`,
      },
    ],
  },
  {
    name: "timer-reset-by-stale-append",
    lab: "2a",
    sin: "The election timer is reset by an AppendEntries of an older term.",
    rule: "timer-reset-by-the-right-things",
    source: "Raft §5.2, Figure 2 (Rules for Followers)",
    changes: [
      {
        find: `    if (!this.heeds(args)) return { term: this.currentTerm, success: false };`,
        replace: `    if (this.role !== "leader") this.resetElectionTimer();\n    if (!this.heeds(args)) return { term: this.currentTerm, success: false };`,
      },
    ],
  },
  {
    name: "timeout-without-randomness",
    lab: "2a",
    sin: "All servers always use the same election timeout.",
    rule: "timeouts-differ",
    source: "Raft §5.2",
    changes: [
      {
        find: `    const spread = ELECTION_TIMEOUT_MAX_MS - ELECTION_TIMEOUT_MIN_MS;\n`,
        replace: ``,
      },
      {
        find: `ELECTION_TIMEOUT_MIN_MS + Math.random() * spread`,
        replace: `(ELECTION_TIMEOUT_MIN_MS + ELECTION_TIMEOUT_MAX_MS) / 2`,
      },
    ],
  },
  {
    name: "candidate-never-tries-again",
    lab: "2a",
    sin: "A candidate that isn't elected waits forever.",
    rule: "candidate-tries-again",
    source: "Raft §5.2",
    changes: [
      {
        find: `    this.persist();\n    this.resetElectionTimer();\n    const votes`,
        replace: `    this.persist();\n    const votes`,
      },
    ],
  },
  {
    name: "candidate-stays-in-its-term",
    lab: "2a",
    sin: "A candidate that times out retries in the same term, in which every server has already voted.",
    rule: "candidate-tries-again",
    source: "Raft §5.2",
    changes: [
      {
        find: `    this.role = "candidate";\n    this.currentTerm++;`,
        replace: `    if (this.role !== "candidate") this.currentTerm++;\n    this.role = "candidate";`,
      },
    ],
  },
  {
    name: "one-heartbeat-only",
    lab: "2a",
    sin: "A new leader sends one heartbeat and no more.",
    rule: "heartbeats-keep-the-peace",
    source: "Raft §5.2",
    changes: [
      {
        find: `this.heartbeatTimer = setTimeout(() => this.heartbeat(), HEARTBEAT_MS);`,
        replace: `this.heartbeatTimer = setTimeout(() => undefined, HEARTBEAT_MS);`,
      },
    ],
  },
  {
    name: "heartbeats-slower-than-timeouts",
    lab: "2a",
    sin: "The heartbeat interval is longer than the election timeout.",
    rule: "timeouts-outlast-heartbeats",
    source: "Raft §5.2, §5.6",
    changes: [{ find: `const HEARTBEAT_MS = 100;`, replace: `const HEARTBEAT_MS = 700;` }],
  },
  {
    name: "heartbeats-wait-for-all-replies",
    lab: "2a",
    sin: "The leader waits for every reply before its next heartbeat, so one absent follower silences it.",
    rule: "heartbeats-keep-the-peace",
    source: "Raft §5.2",
    changes: [
      {
        find: `    this.replicateToAll();\n    this.heartbeatTimer = setTimeout(() => this.heartbeat(), HEARTBEAT_MS);`,
        replace: `    const term = this.currentTerm;
    void Promise.all(this.others().map((peer) => this.replicate(peer))).then(() => {
      if (this.currentTerm === term) this.heartbeatTimer = setTimeout(() => this.heartbeat(), HEARTBEAT_MS);
    });`,
      },
    ],
  },
  {
    name: "heartbeats-to-one-follower",
    lab: "2a",
    sin: "The leader sends its periodic messages to only one of the other servers.",
    rule: "heartbeats-keep-the-peace",
    source: "Raft §5.2",
    changes: [
      {
        find: `    this.replicateToAll();\n    this.heartbeatTimer`,
        replace: `    for (const peer of this.others().slice(0, 1)) void this.replicate(peer);\n    this.heartbeatTimer`,
      },
    ],
  },
  {
    name: "leader-stands-for-election",
    lab: "2a",
    sin: "A new leader doesn't stop its election timer, and deposes itself.",
    rule: "leader-leads-on",
    source: "Raft §5.2",
    changes: [
      { find: `    clearTimeout(this.electionTimer);\n    this.heartbeat();`, replace: `    this.heartbeat();` },
    ],
  },
  {
    name: "restarted-never-campaigns",
    lab: "2c",
    sin: "A server that restarts with saved state sets no election timer, and waits for a message.",
    rule: "candidate-tries-again",
    source: "Raft §5.2",
    changes: [
      {
        find: `    this.readPersist();\n    this.resetElectionTimer();`,
        replace: `    this.readPersist();\n    if (this.currentTerm === 0) this.resetElectionTimer();`,
      },
    ],
  },
  {
    name: "ticker-with-one-timeout",
    lab: "2a",
    sin: "Every server checks every 15 ms whether 300 ms have passed, so no timeout is random.",
    rule: "timeouts-differ",
    source: "Raft §5.2",
    changes: [
      {
        find: `    this.electionTimer = setTimeout(() => this.startElection(), ELECTION_TIMEOUT_MIN_MS + Math.random() * spread);`,
        replace: `    void spread;
    const since = Date.now();
    const tick = (): void => {
      if (Date.now() - since >= 300) return this.startElection();
      this.electionTimer = setTimeout(tick, 15);
    };
    this.electionTimer = setTimeout(tick, 15);`,
      },
    ],
  },
  // Three servers are partitioned for ten seconds. After the network heals, no server starts an election for several
  // more seconds.
  {
    name: "waits-twice-as-long-after-each-defeat",
    lab: "2a",
    sin: "A server doubles its election timeout after each failed election, without a limit.",
    rule: "candidate-tries-again",
    source: "Raft §5.2",
    report: "elastic/elasticsearch#98419",
    folder: "variants/own-words",
    changes: [
      { find: `  private silent = false;`, replace: `  private silent = false;\n  private defeats = 0;` },
      { find: `    this.standing = "applicant";`, replace: `    this.standing = "applicant";\n    this.defeats++;` },
      { find: `    this.standing = "teacher";`, replace: `    this.standing = "teacher";\n    this.defeats = 0;` },
      {
        find: `    this.sitDown();\n    this.bePatient();`,
        replace: `    this.sitDown();\n    this.defeats = 0;\n    this.bePatient();`,
      },
      {
        find: `    const ms = PATIENCE_MIN_MS + Math.random() * (PATIENCE_MAX_MS - PATIENCE_MIN_MS);`,
        replace: `    const ms = 2 ** this.defeats * (PATIENCE_MIN_MS + Math.random() * (PATIENCE_MAX_MS - PATIENCE_MIN_MS));`,
      },
    ],
  },
  // Three servers are partitioned for two seconds, and each starts one election. After the network heals, none starts
  // another.
  {
    name: "voted-already-so-never-stands",
    lab: "2a",
    sin: "A server that has voted, even for itself, starts no election until it has heard from a leader.",
    rule: "candidate-tries-again",
    source: "Raft §5.2, Figure 2 (Candidates)",
    report: "atomix/copycat#123",
    folder: "variants/closures",
    changes: [
      { find: `  let isCandidate = false;`, replace: `  let isCandidate = false;\n  let isLed = true;` },
      {
        find: `    isCandidate = true;`,
        replace: `    if (votedFor !== null && !isLed) return windUp();\n    isLed = false;\n    isCandidate = true;`,
      },
      { find: `    votedFor = null;`, replace: `    votedFor = null;\n    isLed = false;` },
      {
        find: `    isCandidate = false;\n    windUp();\n    return true;`,
        replace: `    isCandidate = false;\n    isLed = true;\n    windUp();\n    return true;`,
      },
    ],
  },
  // S1 is unreachable while S0 commits an entry with S2. S0 crashes, and S1 returns: S2 rejects it because of its older
  // log, and never campaigns.
  {
    name: "witness-never-stands",
    lab: "2b",
    sin: "The highest-numbered server stores entries and votes, but never starts an election, even when only it has all entries.",
    rule: "candidate-tries-again",
    source: "Raft §5.2, §5.4.1",
    report: "eBay/NuRaft#51, sofastack/sofa-jraft#993",
    folder: "variants/deadlines",
    changes: [
      {
        find: `    this.papel = Papel.CANDIDATO;`,
        replace: `    if (this.companeros.length > 2 && this.yo === this.companeros.length - 1) return this.reiniciarPlazo();
    this.papel = Papel.CANDIDATO;`,
      },
    ],
  },
  // S0 leads and commits an entry. S0 and S1 crash, and only S1 restarts. It tells S2 that S0 is alive, and never
  // starts an election.
  {
    name: "restarted-server-trusts-its-old-leader",
    lab: "2c",
    sin: "A restarted server assumes that it still has a leader, and sets no election timer until it hears from one.",
    rule: "candidate-tries-again",
    source: "Raft §5.2, Ongaro's thesis §9.6",
    report: "tarantool/tarantool#7515, tarantool/tarantool#12018",
    changes: [
      ...preVote,
      {
        find: `  private votedFor: number | null = null;`,
        replace: `  private votedFor: number | null = null;\n  private leaderId = -1;`,
      },
      {
        find: `    this.readPersist();\n    this.resetElectionTimer();`,
        replace: `    this.readPersist();\n    if (this.leaderId < 0 || this.leaderId === me) this.resetElectionTimer();`,
      },
      {
        find: `    const hearsLeader = this.role === "leader" || `,
        replace: `    const trustsLeader = this.electionTimer === undefined && this.leaderId !== args.candidateId;
    const hearsLeader = trustsLeader || this.role === "leader" || `,
      },
      { find: `    this.role = "leader";`, replace: `    this.role = "leader";\n    this.leaderId = this.me;` },
      { find: `    this.votedFor = null;`, replace: `    this.votedFor = null;\n    this.leaderId = -1;` },
      {
        find: `  private heeds(args: { term: number }): boolean {`,
        replace: `  private heeds(args: { term: number; leaderId: number }): boolean {`,
      },
      {
        find: `    this.heardAtMs = performance.now();`,
        replace: `    this.heardAtMs = performance.now();\n    this.leaderId = args.leaderId;`,
      },
      {
        find: `    const { currentTerm, votedFor, log, lastIncludedIndex, lastIncludedTerm } = this;
    const state = JSON.stringify({ currentTerm, votedFor, log, lastIncludedIndex, lastIncludedTerm });`,
        replace: `    const { currentTerm, votedFor, leaderId, log, lastIncludedIndex, lastIncludedTerm } = this;
    const state = JSON.stringify({ currentTerm, votedFor, leaderId, log, lastIncludedIndex, lastIncludedTerm });`,
      },
      { find: `      votedFor: number | null;`, replace: `      votedFor: number | null;\n      leaderId: number;` },
      {
        find: `    this.votedFor = saved.votedFor;`,
        replace: `    this.votedFor = saved.votedFor;\n    this.leaderId = saved.leaderId;`,
      },
    ],
  },
  // S0 leads, and no command is started for a second. S0 crashes. S1 and S2 are asleep, and neither starts an election.
  {
    name: "idle-cluster-sleeps",
    lab: "2a",
    sin: "When every server has the whole log and no command arrives for a second, heartbeats and election timers stop.",
    rule: "candidate-tries-again",
    source: "Raft §5.2",
    report: "tikv/tikv#16429",
    changes: [
      { find: `  leaderCommit: number;\n}`, replace: `  leaderCommit: number;\n  sleep: boolean;\n}` },
      {
        find: `const HEARTBEAT_MS = 100;`,
        replace: `const HEARTBEAT_MS = 100;\nconst SLEEP_AFTER_MS = 1_000;`,
      },
      {
        find: `  private killed = false;`,
        replace: `  private killed = false;\n  private isAsleep = false;\n  private busyAtMs = 0;`,
      },
      {
        find: `    this.advanceCommitIndex();\n    this.replicateToAll();`,
        replace: `    this.advanceCommitIndex();
    this.busyAtMs = performance.now();
    clearTimeout(this.heartbeatTimer);
    this.heartbeat();`,
      },
      {
        find: `    clearTimeout(this.electionTimer);\n    this.heartbeat();`,
        replace: `    clearTimeout(this.electionTimer);\n    this.busyAtMs = performance.now();\n    this.heartbeat();`,
      },
      {
        find: `    this.replicateToAll();\n    this.heartbeatTimer = `,
        replace: `    const isIdle = performance.now() > this.busyAtMs + SLEEP_AFTER_MS;
    this.isAsleep = isIdle && this.matchIndex.every((index) => index === this.lastLogIndex());
    this.replicateToAll();
    if (this.isAsleep) return;
    this.heartbeatTimer = `,
      },
      {
        find: `      leaderCommit: this.commitIndex,`,
        replace: `      leaderCommit: this.commitIndex,\n      sleep: this.isAsleep,`,
      },
      {
        find: `    if (!this.heeds(args)) return { term: this.currentTerm, success: false };`,
        replace: `    if (!this.heeds(args)) return { term: this.currentTerm, success: false };
    if (args.sleep) clearTimeout(this.electionTimer);`,
      },
    ],
  },
  // The leader S1 crashes. S2 has the shortest timeout and starts an election. S0 hasn't timed out yet, so it rejects
  // S2 and resets its timer. S2 times out again before S0 does, and so on.
  {
    name: "low-priority-candidate-stops-the-others",
    lab: "2a",
    sin:
      "Servers vote for a candidate other than S0 only after they have timed out too, but the last server's frequent " +
      "vote requests keep resetting their timers.",
    rule: "timer-reset-by-the-right-things",
    source: "Raft §5.2, Figure 2 (Followers)",
    report: "eBay/NuRaft#30",
    folder: "variants/deadlines",
    changes: [
      {
        find: `  private muerto = false;`,
        replace: `  private muerto = false;\n  private sinLider = true;`,
      },
      {
        find: `    this.plazo = Date.now() + ESPERA_MINIMA_MS + Math.random() * ESPERA_VARIABLE_MS;`,
        replace: `    const paciencia = this.yo === this.companeros.length - 1 ? 0.5 : 1;
    this.plazo = Date.now() + paciencia * (ESPERA_MINIMA_MS + Math.random() * ESPERA_VARIABLE_MS);`,
      },
      {
        find: `    this.papel = Papel.CANDIDATO;`,
        replace: `    this.papel = Papel.CANDIDATO;\n    this.sinLider = true;`,
      },
      { find: `    this.papel = Papel.LIDER;`, replace: `    this.papel = Papel.LIDER;\n    this.sinLider = false;` },
      {
        find: `    const { indicePrevio, mandatoPrevio, registros } = peticion;`,
        replace: `    this.sinLider = false;\n    const { indicePrevio, mandatoPrevio, registros } = peticion;`,
      },
      {
        find: `    if (peticion.mandato > this.mandatoActual) this.volverASeguidor(peticion.mandato);`,
        replace: `    if (peticion.mandato > this.mandatoActual) {
      this.volverASeguidor(peticion.mandato);
      this.reiniciarPlazo();
    }`,
      },
      {
        find: `    if (!libre || !this.estaAlDia(peticion)) return`,
        replace: `    const tienePrioridad = peticion.candidato === 0 || this.sinLider;
    if (!libre || !tienePrioridad || !this.estaAlDia(peticion)) return`,
      },
    ],
  },
  // S0 leads for a second and crashes. S1 and S2 have checked once that it was alive, and never check again.
  {
    name: "looks-for-the-leader-once",
    lab: "2a",
    sin: "If a server's election timer expires soon after it has heard from a leader, the server doesn't set the timer again.",
    rule: "candidate-tries-again",
    source: "Raft §5.2, Figure 2 (Followers)",
    report: "atomix/atomix#324",
    folder: "variants/own-words",
    changes: [
      {
        find: `  private silent = false;`,
        replace: `  private silent = false;\n  private heardAtMs = -Infinity;`,
      },
      {
        find: `    this.patience = setTimeout(() => void this.stand(), ms);`,
        replace: `    this.patience = setTimeout(() => {
      if (performance.now() >= this.heardAtMs + PATIENCE_MIN_MS) void this.stand();
    }, ms);`,
      },
      {
        find: `    this.sitDown();\n    this.bePatient();\n    return true;`,
        replace: `    this.sitDown();\n    this.heardAtMs = performance.now();\n    return true;`,
      },
    ],
  },
  // The leader S0 is down, and S1 and S2 can't reach each other for two seconds. Each campaigns twice. Their link
  // heals, and neither has a timer.
  {
    name: "second-candidacy-sets-no-timer",
    lab: "2a",
    sin: "A server sets its election timer when it first becomes a candidate, but not when it starts another election.",
    rule: "candidate-tries-again",
    source: "Raft §5.2, Figure 2 (Followers, Candidates)",
    report: "ktoso/akka-raft#31",
    folder: "variants/background-saves",
    changes: [
      {
        find: `    this.enter(this.term + 1);`,
        replace: `    const wasCandidate = this.role === "candidate";
    this.enter(this.term + 1);`,
      },
      {
        find: `    this.awaitLeader();
    this.votes = new Set();`,
        replace: `    if (!wasCandidate) this.awaitLeader();
    this.votes = new Set();`,
      },
    ],
  },
  // All three servers are cut off from each other for a second, and each loses an election. The network heals, but no
  // server tries again.
  {
    name: "unanswered-ballot-leaves-the-peer-busy",
    lab: "2a",
    sin: "A server marks a peer as busy while it requests that peer's vote, and doesn't clear the mark if the call fails.",
    rule: "candidate-tries-again",
    source: "Raft §5.2, Figure 2 (Followers, Candidates)",
    report: "ClickHouse/NuRaft#112",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private readonly busy = new Set<number>();`,
      },
      {
        find: `    const reply = await this.peers[peer]!.call<BallotReply>("Raft.ballot", args);`,
        replace: `    if (args.isPoll && this.busy.has(peer)) return;
    this.busy.add(peer);
    const reply = await this.peers[peer]!.call<BallotReply>("Raft.ballot", args);
    if (reply !== undefined) this.busy.delete(peer);`,
      },
    ],
  },
  // The only server of a cluster leads, and restarts. It stays a follower forever.
  {
    name: "lone-server-leads-only-its-first-life",
    lab: "2c",
    sin:
      "The only server of a cluster skips the election if it has a saved vote for itself, so it never leads again " +
      "after a restart.",
    rule: "candidate-tries-again",
    source: "Raft §5.2, Figure 2 (Followers, Candidates)",
    report: "databendlabs/openraft#607, Consensys-Incorporated/quorum#795",
    folder: "variants/background-saves",
    changes: [
      {
        find: `  private campaign(): void {`,
        replace: `  private campaign(): void {
    if (this.vote === this.me && this.others.length === 0) return;`,
      },
    ],
  },
  // S0 leads. S1 is cut off for a second, asks for pre-votes, comes back and follows S0. Then S2 does the same. S0 is
  // cut off permanently: neither S1 nor S2 campaigns.
  {
    name: "pre-vote-state-outlives-the-pre-vote",
    lab: "2a",
    sin: "A server that finds a leader during its pre-vote leaves that pre-vote marked as running, and never starts another.",
    rule: "candidate-tries-again",
    source: "Raft §5.2; Ongaro's thesis §9.6",
    report: "hazelcast/hazelcast#15947",
    folder: "variants/lease-reads",
    changes: [
      {
        find: `  private isKilled = false;`,
        replace: `  private isKilled = false;
  private isPolling = false;`,
      },
      {
        find: `    this.role = "poller";`,
        replace: `    if (this.isPolling && this.role === "follower") return;
    this.isPolling = true;
    this.role = "poller";`,
      },
      {
        find: `    this.role = "candidate";`,
        replace: `    this.isPolling = false;
    this.role = "candidate";`,
      },
    ],
  },
  // S2 is cut off while S0 accepts eight commands. It comes back and replies to heartbeats, but never receives another
  // entry. When S1 is cut off, S0 remains the leader but commits nothing.
  {
    name: "lost-appends-fill-the-window-for-good",
    lab: "2b",
    sin: "Only a reply to an append frees a slot in the in-flight window, so lost appends fill the window forever.",
    rule: "leader-leads-on",
    source: "Raft §5.3, Figure 2",
    report: "matrixarkai/TemporalStore#114",
    folder: "variants/ready-loop",
    changes: [
      {
        find: `    if (peer.paused) peer.inflight.shift();`,
        replace: `    if (peer.paused && peer.state === "replicate") return;
    if (peer.paused) peer.inflight.shift();`,
      },
    ],
  },
  // S2 is cut off as a follower in term 1. S0 and S1 move on to term 2. Their leader S0 is cut off, and S2 comes back.
  // S1 discards S2's grants, and S2 discards S1's rejections, so no leader is elected.
  {
    name: "pre-votes-across-terms-are-dropped",
    lab: "2a",
    sin: "A server discards pre-vote replies whose term differs from its own.",
    rule: "candidate-tries-again",
    source: "Ongaro's dissertation §9.6",
    report: "etcd-io/etcd#8243",
    folder: "variants/replicators",
    changes: [
      {
        find: `      this.observe(reply.term);`,
        replace: `      if (isPre && reply.term !== this.term) return;
      this.observe(reply.term);`,
      },
    ],
  },
  // In one term, eight pipelined batches for each follower are lost. The network heals, a probe succeeds, and the
  // replicators go back to full windows. Heartbeats keep S0 the leader, and no further command commits.
  {
    name: "failed-calls-clog-the-pipeline",
    lab: "2b",
    sin: "A pipelined call that fails keeps its slot in the in-flight window.",
    rule: "leader-leads-on",
    source: "Ongaro's dissertation §10.2.2",
    report: "sofastack/sofa-jraft#460",
    folder: "variants/replicators",
    changes: [
      {
        find: `    f.inFlight--;`,
        replace: `    if (answered) f.inFlight--;`,
      },
    ],
  },
  // Both followers store x, and both replies are lost. No command follows. Heartbeats continue, and x is never
  // committed.
  {
    name: "pipeline-never-asks-for-a-missing-ack",
    lab: "2b",
    sin: "A leader doesn't resend a pipelined batch that gets no reply.",
    rule: "leader-leads-on",
    source: "Raft §5.3, §5.5",
    report: "camunda/camunda#8324",
    folder: "variants/replicators",
    changes: [
      {
        find: `    if (!answered) this.rewind(f, f.match + 1);
`,
        replace: ``,
      },
      {
        find: `const answered = await within`,
        replace: `await within`,
      },
    ],
  },
  // S2 is cut off in term 1, while S0 and S1 hold elections up to term 3. Then S1 is disconnected and S2 comes back. S0
  // ignores both S2's pre-vote requests and its grants. S2 never learns the term, so no leader is elected.
  {
    name: "pre-vote-traffic-of-old-terms-dropped",
    lab: "2a",
    sin: "A server ignores pre-vote requests and replies from a lower term, and doesn't tell the sender its own term.",
    rule: "candidate-tries-again",
    source: "Raft §5.1, thesis §9.6",
    report: "etcd-io/etcd#8243",
    folder: "variants/flusher",
    changes: [
      {
        find: `  preVote(args: VoteArgs): VoteReply {`,
        replace: `  preVote(args: VoteArgs): VoteReply {
    if (args.term < this.currentTerm) return { term: args.term - 1, voteGranted: false };`,
      },
      {
        find: `        if (reply === undefined) return;`,
        replace: `        if (reply === undefined || reply.term < this.currentTerm) return;`,
      },
    ],
  },
  // S0 commits an entry with only S1, and disconnects. S2 times out first and keeps asking S1, which rejects it because
  // of its log. S1's timer never expires, so no leader is elected.
  {
    name: "refused-candidate-holds-off-the-voter",
    lab: "2b",
    sin: "Every request for a vote resets the election timer, even one that is refused.",
    rule: "timer-reset-by-the-right-things",
    source: "Raft §5.2",
    report: "dotnet/dotNext#89",
    folder: "variants/role-objects",
    changes: [
      {
        find: `    return { term: this.node.term, voteGranted };`,
        replace: `    const { role } = this.node;
    if (role.active && !(role instanceof Leader)) role.resetElectionTimer();
    return { term: this.node.term, voteGranted };`,
      },
    ],
  },
  // Five servers. Only S0, S1 and S2 are connected, and only S0 has the latest entry. S1 and S2 can't win, but each of
  // their pre-votes resets S0's timer. There is no leader as long as one of them times out first, which can go on for
  // more than 5 s.
  {
    name: "any-ballot-restarts-the-tick-count",
    lab: "2b",
    sin: "A server restarts its election timer at every request for a vote or a pre-vote, even one that it refuses.",
    rule: "timer-reset-by-the-right-things",
    source: "Raft §5.2, Figure 2 (Followers)",
    report: "goraft/raft#58",
    folder: "variants/message-ids",
    changes: [
      {
        find: `    const voteGranted = preVote ? this.wouldVote(request) : this.vote(request);`,
        replace: `    const voteGranted = preVote ? this.wouldVote(request) : this.vote(request);
    if (this.role !== "leader") this.resetTimer();`,
      },
    ],
  },
  // The leader S0 accepts a command while it is cut off, and S1 reaches term 2. S2 is disconnected, S0 comes back and
  // learns the term from a reply. S1 cannot win with its shorter log, and S0 never campaigns.
  {
    name: "deposed-by-a-reply-gets-no-timer",
    lab: "2b",
    sin: "A leader that steps down without granting a vote does not start its election timer.",
    rule: "candidate-tries-again",
    source: "Raft §5.2",
    report: "OneSizeFitsQuorum/MIT6.824-2021#27",
    folder: "variants/signals",
    changes: [
      {
        find: `    if (this.role === "leader") this.setElectionTimer();
`,
        replace: ``,
      },
    ],
  },
  // Four of seven servers are up, and only S0 has the newest entry. Whenever S1, S2 or S3 times out first, S0 rejects
  // it and resets its own timer. In about one run in twenty, this happens ten times in a row, and five seconds pass
  // without a leader.
  {
    name: "refused-canvasser-resets-the-timer",
    lab: "2b",
    sin: "A server resets its election timer even when it refuses a vote or a pre-vote.",
    rule: "timer-reset-by-the-right-things",
    source: "Raft §5.2, Figure 2",
    report: "dotnet/dotNext#89",
    folder: "variants/signals",
    changes: [
      {
        find: `    const isFree =`,
        replace: `    if (this.role !== "leader" && !this.isUpToDate(args)) this.setElectionTimer();
    const isFree =`,
      },
      {
        find: `    if (voteGranted) {
      this.votedFor = args.candidateId;
      this.setElectionTimer();
    }`,
        replace: `    if (voteGranted) this.votedFor = args.candidateId;
    if (this.role !== "leader") this.setElectionTimer();`,
      },
    ],
  },
];
