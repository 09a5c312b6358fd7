/** Multi-Paxos mutants. Each breaks one rule in the table of rules, or one that follows from two of them. */
import type { PaxosRuleName } from "../../../tester/explain/px/rule";
import type { Mutant } from "../change";

/** A mutant without its `source`, which comes from the table of rules. */
type WrongReplica = Omit<Mutant, "source" | "rule"> & { rule: PaxosRuleName };

export const mutants: readonly WrongReplica[] = [
  // ---- phase 1 ----
  {
    name: "promises-any-ballot",
    lab: "px-1",
    sin: "An acceptor promises a ballot that is lower than its previous promise.",
    rule: "promise-only-higher-ballots",
    changes: [{ find: "if (ballot <= this.promised || this.killed) return", replace: "if (this.killed) return" }],
  },
  {
    name: "promise-tells-nothing",
    lab: "px-1",
    sin: "A promise doesn't report the acceptor's accepted commands.",
    rule: "promise-tells-what-was-accepted",
    changes: [{ find: ".filter(({ slot }) => slot > this.decided);", replace: ".filter(() => false);" }],
  },
  {
    name: "promise-tells-the-last-slot-alone",
    lab: "px-1",
    sin: "A promise reports only the last slot with an accepted command.",
    rule: "promise-tells-what-was-accepted",
    changes: [
      {
        find: ".filter(({ slot }) => slot > this.decided);",
        replace: ".filter(({ slot }) => slot > this.decided).slice(-1);",
      },
    ],
  },
  {
    name: "promise-hides-decisions",
    lab: "px-1",
    sin:
      "A promise reports the commands accepted after the acceptor's last decision, but not the decisions that the " +
      "candidate lacks.",
    rule: "promise-tells-what-was-accepted",
    changes: [
      { find: "decisions: this.decisionsFrom(from), accepted", replace: "decisions: { from, commands: [] }, accepted" },
    ],
  },
  {
    name: "own-command-wins",
    lab: "px-1",
    sin: "A new leader prefers its own accepted command to one that another server accepted with a higher ballot.",
    rule: "highest-ballot-wins",
    changes: [{ find: "theirs.ballot > (ours?.ballot ?? 0)", replace: "ours === undefined" }],
  },
  {
    name: "last-promise-wins",
    lab: "px-1",
    sin: "A new leader adopts the accepted command from the promise that arrives last, regardless of its ballot.",
    rule: "highest-ballot-wins",
    changes: [
      {
        find: "if (theirs.slot > this.decided && theirs.ballot > (ours?.ballot ?? 0))",
        replace: "if (theirs.slot > this.decided && ours !== theirs)",
      },
    ],
  },
  {
    name: "leads-without-taking-over",
    lab: "px-1",
    sin: "A new leader starts after its last decision, and proposes new commands for slots that already have accepted ones.",
    rule: "highest-ballot-wins",
    changes: [
      { find: "const last = Math.max(this.decided, ...this.accepted.keys());", replace: "const last = this.decided;" },
    ],
  },
  {
    name: "holes-stay",
    lab: "px-1",
    sin: "A new leader reproposes the accepted commands, but doesn't fill the gaps between them with no-ops.",
    rule: "holes-are-filled",
    changes: [
      {
        find: "      this.propose(slot, this.accepted.get(slot)?.command ?? NO_OP);",
        replace: "      if (this.accepted.has(slot)) this.propose(slot, this.accepted.get(slot)!.command);",
      },
    ],
  },
  {
    name: "one-promise-suffices",
    lab: "px-1",
    sin: "A server becomes the leader with one promise less than a majority.",
    rule: "majority-promises",
    changes: [
      {
        find: "    promises.add(peer);\n    if (this.isMajority(promises)) this.lead();",
        replace: "    promises.add(peer);\n    if (promises.size >= Math.floor(this.peers.length / 2)) this.lead();",
      },
    ],
  },
  {
    name: "promises-for-older-ballots-count",
    lab: "px-1",
    sin: "A candidate counts promises for its earlier ballots toward its current one.",
    rule: "majority-promises",
    changes: [
      { find: "const promises = new Set([this.me]);", replace: "const promises = this.promises;" },
      {
        find: "  private nextSlot = 1;",
        replace: "  private nextSlot = 1;\n  private promises = new Set<number>([]);",
      },
      {
        find: "if (this.isLeader || this.promised !== args.ballot || reply.promise === undefined) return;",
        replace: "if (this.isLeader || reply.promise === undefined) return;",
      },
      {
        find: "    if (this.isMajority(promises)) this.lead();\n    for",
        replace: "    promises.add(this.me);\n    if (this.isMajority(promises)) this.lead();\n    for",
      },
      { find: "    this.isLeader = true;\n", replace: "    this.isLeader = true;\n    this.promises = new Set();\n" },
    ],
  },
  {
    name: "ballots-shared",
    lab: "px-1",
    sin: "Two servers can choose the same ballot, and an acceptor promises it to both.",
    rule: "ballots-are-unique",
    changes: [
      { find: "    while (ballot % this.peers.length !== this.me) ballot++;\n", replace: "" },
      { find: "let ballot =", replace: "const ballot =" },
      {
        find: "if (ballot <= this.promised || this.killed) return",
        replace: "if (ballot < this.promised || this.killed) return",
      },
    ],
  },
  {
    name: "one-try",
    lab: "px-1",
    sin: "A candidate that fails doesn't try again until it has heard from a leader.",
    rule: "leadership-is-sought",
    changes: [
      {
        find: "    this.promise(this.nextBallot());\n",
        replace: "    this.promise(this.nextBallot());\n    clearTimeout(this.electionTimer);\n",
      },
    ],
  },
  {
    name: "equal-timeouts",
    lab: "px-1",
    sin: "Once it has promised any ballot, a server uses a fixed election timeout of 20 ms.",
    rule: "duels-end",
    changes: [
      {
        find: "ELECTION_TIMEOUT_MIN_MS + Math.random() * spread);",
        replace: "this.promised === 0 ? ELECTION_TIMEOUT_MIN_MS + Math.random() * spread : 20);",
      },
    ],
  },
  {
    name: "refused-leader-leads-on",
    lab: "px-1",
    sin: "A leader keeps leading after its proposals are rejected because of a higher ballot.",
    rule: "pre-empted-leader-steps-down",
    changes: [{ find: "    if (promised > ballot) this.resign();\n", replace: "" }],
    indistinguishable:
      "The acceptor that rejects it hears no leader, and soon tries a higher ballot of its own. That costs one timeout.",
  },

  // ---- phase 2 ----
  {
    name: "accepts-any-ballot",
    lab: "px-1",
    sin: "An acceptor accepts a proposal with a lower ballot than it has promised.",
    rule: "accept-at-the-promise-or-above",
    changes: [
      { find: "if (ballot < this.promised || this.killed) return false;", replace: "if (this.killed) return false;" },
    ],
  },
  {
    name: "accepting-promises-nothing",
    lab: "px-1",
    sin: "An acceptor that accepts a ballot above its promise still accepts lower ones afterward.",
    rule: "accept-at-the-promise-or-above",
    changes: [
      {
        find: "    if (ballot > this.promised) this.promise(ballot);\n    else this.resetElectionTimer();",
        replace:
          "    if (ballot > this.promised && this.isLeader) this.promise(ballot);\n    else this.resetElectionTimer();",
      },
    ],
  },
  {
    name: "slot-after-the-last-decision",
    lab: "px-1",
    sin: "A leader proposes each new command for the slot after its last decision, even if a proposal is pending there.",
    rule: "one-command-for-ballot-and-slot",
    changes: [{ find: "    const slot = this.nextSlot;\n", replace: "    const slot = this.decided + 1;\n" }],
  },
  {
    name: "half-decides",
    lab: "px-1",
    sin: "A command counts as decided once half of the servers have accepted it.",
    rule: "majority-decides",
    changes: [
      {
        find: "if (acceptors === undefined || !this.isMajority(acceptors)) return;",
        replace: "if (acceptors === undefined || acceptors.size < this.peers.length / 2) return;",
      },
    ],
  },
  {
    name: "answers-counted-twice",
    lab: "px-1",
    sin: "A leader counts replies instead of acceptors, so a second reply from the same acceptor counts again.",
    rule: "majority-decides",
    changes: [
      {
        find: "this.acceptors.get(slot)?.add(peer);",
        replace:
          "this.acceptors.get(slot)?.add(this.acceptors.get(slot)!.has(peer) ? peer + this.peers.length : peer);",
      },
      { find: "!acceptors.has(peer)).map", replace: "acceptors.size > 0).map" },
    ],
  },
  {
    name: "answers-to-older-ballots-count",
    lab: "px-1",
    sin: "A leader counts replies to its proposals from an earlier ballot toward its current one.",
    rule: "majority-decides",
    changes: [
      {
        find: "if (this.killed || !this.isLeader || this.promised !== ballot) return false;",
        replace: "if (this.killed || !this.isLeader) return false;",
      },
    ],
  },
  {
    name: "refusals-count",
    lab: "px-1",
    sin: "A leader counts a rejection as an acceptance.",
    rule: "majority-decides",
    changes: [
      {
        find: "    if (reply === undefined || !this.stillLeads(args.ballot, reply)) return;\n    for",
        replace:
          "    if (reply === undefined || this.killed || !this.isLeader || this.promised !== args.ballot) return;\n    for",
      },
    ],
  },
  {
    name: "any-accepted-command-is-applied",
    lab: "px-1",
    sin:
      "When a replica learns that a slot is decided, it applies the command that it has accepted there, regardless of " +
      "the ballot.",
    rule: "only-decided-is-applied",
    changes: [
      {
        find: "this.accepted.get(this.decided + 1)?.ballot === ballot)",
        replace: "this.accepted.has(this.decided + 1))",
      },
    ],
  },
  {
    name: "accepted-is-applied",
    lab: "px-1",
    sin: "A replica applies a command as soon as it accepts it.",
    rule: "only-decided-is-applied",
    changes: [{ find: "while (this.decided < decided && this.accepted", replace: "while (this.accepted" }],
  },
  {
    name: "proposed-once",
    lab: "px-1",
    sin: "A leader sends each proposal only once, and doesn't resend a lost one.",
    rule: "proposals-are-driven-on",
    changes: [
      {
        find: "      void this.sendProposals(peer, missing);",
        replace: "      void this.sendProposals(peer, missing.filter((slot) => !this.sent.has(`${peer} ${slot}`)));",
      },
      {
        find: "  private nextSlot = 1;",
        replace: "  private nextSlot = 1;\n  private readonly sent = new Set<string>();",
      },
      { find: "    this.acceptors.clear();\n", replace: "    this.acceptors.clear();\n    this.sent.clear();\n" },
      {
        find: "    const proposals = slots.map((slot) => ({",
        replace:
          "    for (const slot of slots) this.sent.add(`${peer} ${slot}`);\n    const proposals = slots.map((slot) => ({",
      },
    ],
  },
  {
    name: "laggards-learn-nothing",
    lab: "px-1",
    sin: "A server that has missed decisions never receives them.",
    rule: "decisions-reach-everybody",
    changes: [
      {
        find: "    if (isBehind) await this.teach(peer, reply.decided + 1);\n",
        replace: "    if (isBehind && this.killed) await this.teach(peer, reply.decided + 1);\n",
      },
    ],
  },
  {
    name: "index-of-the-last-decision",
    lab: "px-1",
    sin: "start returns the slot after the last decision, which is wrong when several commands are pending.",
    rule: "start-keeps-its-word",
    changes: [
      {
        find: "    return { index: slot, term, isLeader: true };",
        replace: "    return { index: this.decided + 1, term, isLeader: true };",
      },
    ],
  },

  // ---- the disk ----
  {
    name: "promise-not-saved",
    lab: "px-2",
    sin: "An acceptor replies with a promise without saving it, so it can forget the promise in a crash.",
    rule: "saved-before-answered",
    changes: [{ find: "    this.promised = ballot;\n    this.persist();", replace: "    this.promised = ballot;" }],
  },
  {
    name: "accepted-not-saved",
    lab: "px-2",
    sin: "Accepted commands are saved only with the next promise.",
    rule: "saved-before-answered",
    changes: [{ find: "      if (news.length > 0) this.persist();\n      // A ballot", replace: "      // A ballot" }],
  },
  {
    name: "own-proposal-not-saved",
    lab: "px-2",
    sin: "A leader counts itself as an acceptor before it has saved its proposal.",
    rule: "saved-before-answered",
    changes: [
      { find: "    this.propose(slot, command);\n    this.persist();", replace: "    this.propose(slot, command);" },
    ],
  },
  {
    name: "ballots-begin-anew",
    lab: "px-2",
    sin: "A restarted server doesn't restore its saved promise, and starts again from ballot 0.",
    rule: "saved-before-answered",
    changes: [{ find: "    this.promised = state.promised;\n", replace: "" }],
  },
  {
    name: "ballot-reused",
    lab: "px-2",
    sin: "A leader sends a proposal before it saves it, and leads with the same ballot again after a restart.",
    rule: "one-command-for-ballot-and-slot",
    changes: [
      {
        find: "    this.persist();\n    this.countAcceptors();\n    for (const peer of this.others()) void this.sendProposals(peer, [slot]);",
        replace:
          "    for (const peer of this.others()) void this.sendProposals(peer, [slot]);\n    this.persist();\n    this.countAcceptors();",
      },
      {
        find: "Math.max(this.promised, this.highestSeen) + 1",
        replace: "Math.max(this.promised, this.highestSeen + 1)",
      },
      {
        find: "this.promise(this.nextBallot());",
        replace: "this.highestSeen = this.nextBallot();\n    this.promise(this.highestSeen);",
      },
      {
        find: "if (ballot <= this.promised || this.killed) return",
        replace: "if (ballot < this.promised || this.killed) return",
      },
    ],
  },
  {
    name: "all-accepted-is-decided-after-a-restart",
    lab: "px-2",
    sin: "A restarted server treats all accepted commands on its disk as decided.",
    rule: "only-decided-is-applied",
    changes: [
      {
        find: "    this.decided = state.snapshotSlot;\n",
        replace:
          "    this.decided = state.snapshotSlot;\n    while (this.accepted.has(this.decided + 1)) this.applyNext();\n",
      },
    ],
  },
  {
    name: "snapshot-forgets-too-much",
    lab: "px-2",
    sin: "When it takes a snapshot, a server discards all accepted commands, even those that the snapshot doesn't cover.",
    rule: "forgotten-slots-are-in-a-snapshot",
    changes: [{ find: "if (old <= slot) this.accepted.delete(old);", replace: "this.accepted.delete(old);" }],
  },
  {
    name: "no-snapshot-for-laggards",
    lab: "px-2",
    sin: "A server that needs discarded slots receives only the later slots, and no snapshot.",
    rule: "decisions-reach-everybody",
    changes: [
      {
        find: "    if (first === from) return { from, commands };",
        replace: "    if (first >= from) return { from: first, commands };",
      },
    ],
  },
  {
    name: "snapshot-over-newer-state",
    lab: "px-2",
    sin: "A snapshot is installed even if the server has applied more than it covers.",
    rule: "applied-once-in-order",
    changes: [
      {
        find: "if (snapshot !== undefined && snapshot.slot > this.decided) this.install(snapshot);",
        replace: "if (snapshot !== undefined) this.install(snapshot);",
      },
    ],
  },
  {
    name: "nothing-is-forgotten",
    lab: "px-2",
    sin: "A server saves the snapshot and keeps every slot that it covers.",
    rule: "forgotten-slots-are-in-a-snapshot",
    changes: [
      {
        find: "    for (const old of [...this.accepted.keys()]) if (old <= slot) this.accepted.delete(old);\n",
        replace: "",
      },
    ],
  },

  // ---- the service ----
  {
    name: "decided-twice-executed-twice",
    lab: "3a",
    sin: "A request that is decided in two slots is executed twice.",
    rule: "operation-executed-once",
    changes: [
      { file: "server.ts", find: "if (request > (this.lastRequest.get(clerk) ?? 0)) {", replace: "if (request > 0) {" },
    ],
  },
];
