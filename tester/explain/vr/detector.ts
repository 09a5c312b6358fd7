/**
 * Reads the trace of a Viewstamped Replication run event by event, and records each rule that a replica certainly
 * breaks, for the diagnosis. It recognizes messages by the names used in the starter code. If a program uses other
 * names, the checks that depend on those messages report nothing.
 */
import { getOrInsert } from "../../base/get-or-insert";
import { canonical } from "../../engine/trace/canonical";
import type { EventOf, Naming, TraceEvent } from "../../engine/trace/event";
import {
  findHighestCommitNumber,
  parseRequest,
  parseReply,
  type VrMessage,
  type VrReply,
} from "../../protocols/vr/message";
import { Findings } from "../finding";
import type { NodeEvent } from "../trace-index";
import type { Participation, ShortenedLog, VrMistake } from "./mistakes";
import { checkStartedView, checkExecution, type BrokenByPrimary } from "./new-primary";
import { ObservedReplica } from "./observed-replica";
import type { VrRuleName } from "./rule";
import type { DescribedLog } from "./view-change-logs";

interface VrCall {
  send: EventOf<"send">;
  message: VrMessage;
  answers: VrReply[];
}

/**
 * Follows a run and collects the rules that it breaks. An RPC has four events: "send" and "deliver" of the request,
 * then "answer" when the reply is sent, and "return" when it arrives. A "state" event is a change in what getState
 * reports, and its `term` is the view. A message named "other" is one that isn't recognized by name, such as a state
 * transfer. A replica's `asked` is the highest view change that it has requested, and `unread` holds the views for
 * which it got a message that we can't read.
 */
export class VrWatch {
  readonly findings = new Findings<VrRuleName, VrMistake>();
  readonly calls = new Map<number, VrCall>();
  private readonly replicas: ObservedReplica[];
  /** Views that have had a primary, or whose StartView was sent. */
  private readonly startedViews = new Set([0]);
  /** Whether any backup has sent a PrepareOK that we can read. */
  private hasReadablePrepareOk = false;
  /** Whether any message has carried a commit-number in the field that the starter code uses for it. */
  private hasCommitNumbers = false;

  /** @param backupsNeeded the number of other replicas needed for a majority: f, out of 2f + 1 replicas */
  constructor(
    private readonly run: Naming,
    private readonly backupsNeeded: number,
  ) {
    this.replicas = Array.from({ length: run.servers }, () => new ObservedReplica());
  }

  see(event: TraceEvent): void {
    if (!("server" in event) || event.server >= this.run.servers) return;
    const replica = this.replicas[event.server];
    switch (event.kind) {
      case "boot":
        return replica.boot(event);
      case "send":
        return this.onSend(event, replica);
      case "resume":
        replica.resumedUs = event.atUs;
        return;
      case "deliver":
        return this.onDeliver(event, replica);
      case "answer":
        return this.onAnswer(event, replica);
      case "return":
        return this.onReturn(event, replica);
      case "start":
        replica.starting = { command: canonical(event.command) };
        return;
      case "started":
        return this.recordStart(event, replica);
      case "apply":
        return this.onApply(event, replica);
      case "applySnapshot":
        replica.applied = event.index;
        return;
      case "snapshot":
        replica.checkpointed = replica.opNumber;
        return;
      case "state":
        return this.onState(event, replica);
      default:
        return;
    }
  }

  private reportMistake(event: NodeEvent, broken: BrokenByPrimary | undefined): void {
    if (broken !== undefined) this.findings.blame(broken.rule, event, broken.mistake);
  }

  // ---- Messages that a replica sends ----

  private onSend(event: EventOf<"send">, replica: ObservedReplica): void {
    const message = parseRequest(event.method, event.args);
    if (message === undefined || event.to >= this.run.servers) return;
    this.calls.set(event.call, { send: event, message, answers: [] });
    const { name, view } = message;
    this.hasCommitNumbers ||= findHighestCommitNumber(event.args) >= 0;
    replica.recordSend(message);
    if (name === "startView" && view !== undefined) {
      if (!this.startedViews.has(view) && message.opNumber !== undefined) {
        this.reportMistake(event, checkStartedView(replica, view, message.opNumber, this.backupsNeeded));
      }
      this.startedViews.add(view);
      replica.opNumber = message.opNumber ?? 0;
    }
    if ((name === "startViewChange" || name === "doViewChange") && view !== undefined)
      this.onViewChangeRequest(event, replica, { ...message, view });
  }

  private onViewChangeRequest(
    event: EventOf<"send">,
    replica: ObservedReplica,
    message: VrMessage & { view: number },
  ): void {
    const { name, view } = message;
    this.checkNotRecovering(event, replica, { message: "view-change", view });
    if (name === "doViewChange") this.checkDoViewChange(event, replica, message);
    if (view > replica.asked.view || replica.asked.incarnation !== replica.incarnation) {
      replica.asked = { view: Math.max(view, replica.asked.view), incarnation: replica.incarnation, n: event.n };
      // If the replica has just resumed from a pause, a queued message may already have started the view.
      replica.mayBeNormal = event.atUs === replica.resumedUs;
    }
  }

  private checkDoViewChange(
    event: EventOf<"send">,
    replica: ObservedReplica,
    message: VrMessage & { view: number },
  ): void {
    const { view, opNumber } = message;
    this.checkLogRecipient(event, replica, view);
    const starters = replica.viewChangeSenders.get(view)?.size ?? 0;
    const askedBeforeCrash = replica.asked.view >= view && replica.asked.incarnation < replica.incarnation;
    if (starters < this.backupsNeeded && !askedBeforeCrash && !replica.unread.has(view)) {
      this.findings.blame("start-view-change-first", event, {
        kind: "early-do-view-change",
        view,
        others: starters,
        needed: this.backupsNeeded,
      });
    }
    if (message.lastNormalView !== undefined) this.checkLastNormalView(event, replica, view, message.lastNormalView);
    if (opNumber !== undefined && opNumber < replica.opNumber) {
      this.reportShortenedLog(event, replica, { kind: "sends-shorter-log", reported: replica.opNumber, opNumber });
    }
  }

  private checkLastNormalView(
    event: NodeEvent,
    { ledIn, normalIn }: ObservedReplica,
    view: number,
    claimed: number,
  ): void {
    const blame = (mistake: VrMistake) => this.findings.blame("last-normal-view", event, mistake);
    if (!this.startedViews.has(claimed)) blame({ kind: "normal-view-never-started", claimed });
    // A message for an earlier view may be a retry. After a restart, `normalIn` starts at 0.
    else if (claimed < ledIn && ledIn < view && ledIn <= normalIn)
      blame({ kind: "normal-view-too-old", claimed, ledIn });
  }

  /**
   * Reports a log that became shorter, either at a checkpoint or while moving to another view. In the second case,
   * the rule is a guess: the replica may have reported operations that it never had.
   */
  private reportShortenedLog(event: NodeEvent, { checkpointed, opNumber }: ObservedReplica, log: ShortenedLog): void {
    const mistake = { ...log, followsCheckpoint: checkpointed === opNumber };
    if (mistake.followsCheckpoint) this.findings.blame("checkpoint-and-log-fit", event, mistake);
    else this.findings.blame("log-kept-until-replaced", event, mistake, { isHint: true });
  }

  /**
   * Reports a DoViewChange that is sent repeatedly to one backup, and never to the primary. Broadcasting it is legal.
   */
  private checkLogRecipient(event: EventOf<"send">, replica: ObservedReplica, view: number): void {
    const primary = view % this.run.servers;
    const sent = replica.logSentTo.get(view) ?? [];
    replica.logSentTo.set(view, [...sent, event.to]);
    if (event.server === primary || event.to === primary || sent.length === 0) return;
    if (sent.some((to) => to !== event.to)) return;
    this.findings.blame("primary-by-turns", event, { kind: "log-sent-to-backup", view, to: event.to, primary });
  }

  /** Reports an action that a recovering replica must not take until its recovery is complete. */
  private checkNotRecovering(event: NodeEvent, replica: ObservedReplica, sent: Participation): void {
    const { isRecovering, recoveryReplies } = replica;
    if (!isRecovering) return;
    const lastAnswer = recoveryReplies.slice(-1).map(({ n }) => n);
    // A replica can't recover without a log, and only a view's primary includes its log in a reply to Recovery.
    if (recoveryReplies.every(({ from, view }) => view % this.run.servers !== from))
      return this.findings.blame(
        "recovering-takes-no-part",
        event,
        { kind: "recovers-without-primary", sent },
        { ranAt: [event.n, ...lastAnswer] },
      );
    this.findings.blame(
      "recovery-hears-the-primary",
      event,
      { kind: "recovers-with-too-few", sent, replies: [...recoveryReplies] },
      { ranAt: lastAnswer },
    );
  }

  private onAnswer(event: EventOf<"answer">, replica: ObservedReplica): void {
    const call = this.calls.get(event.call);
    const reply = call && parseReply(event.reply);
    if (call === undefined || reply === undefined) return;
    call.answers.push(reply);
    const { name, view } = call.message;
    if (name === "recovery" && reply.view !== undefined) this.checkStateReply(event, replica);
    if (name === "other" && reply.opNumber !== undefined) this.checkStateReply(event, replica);
    const isFromPrimary = name === "prepare" || name === "commit" || name === "startView";
    if (!isFromPrimary || view === undefined || reply.view !== view || reply.opNumber === undefined) return;
    if (name === "startView") this.checkStartViewReply(event, replica, { ...call.message, view }, reply.opNumber);
    this.checkPrepareOk(event, replica, view, reply.opNumber);
  }

  /** Checks a reply to a replica that has lost its state or fallen behind. */
  private checkStateReply(event: EventOf<"answer">, replica: ObservedReplica): void {
    if (replica.mayBeNormal || replica.asked.incarnation !== replica.incarnation) return;
    this.findings.blame("answered-in-status-normal", event, {
      kind: "replies-during-view-change",
      view: replica.asked.view,
      reply: event.reply,
    });
  }

  /** Checks that StartView replaces the replica's log, even if the old log was longer. */
  private checkStartViewReply(
    event: EventOf<"answer">,
    replica: ObservedReplica,
    { view, opNumber = Infinity }: VrMessage & { view: number },
    ownNumber: number,
  ): void {
    const isFirst = replica.latestViewReceived < view;
    replica.latestViewReceived = Math.max(view, replica.latestViewReceived);
    if (ownNumber <= opNumber || !isFirst || replica.longestStart > opNumber) return;
    this.findings.blame("start-view-adopted", event, { kind: "old-log-kept", ownNumber, opNumber });
  }

  private checkPrepareOk(event: EventOf<"answer">, replica: ObservedReplica, view: number, opNumber: number): void {
    this.hasReadablePrepareOk = true;
    this.checkNotRecovering(event, replica, { message: "prepare-ok", view });
    const { asked, incarnation } = replica;
    if (asked.view > view && asked.incarnation < incarnation) {
      this.findings.blame(
        "view-outlives-a-crash",
        event,
        { kind: "asked-view-forgotten", view, laterView: asked.view },
        { ranAt: [asked.n, replica.bootedAt] },
      );
    } else if (asked.view > view && replica.normalIn < asked.view) {
      this.findings.blame("old-view-is-over", event, { kind: "asked-view-ignored", view, laterView: asked.view });
    } else if (replica.view > view) {
      this.findings.blame("normal-in-the-same-view", event, {
        kind: "current-view-ignored",
        view,
        laterView: replica.view,
      });
    }
    replica.markNormalIn(view);
    replica.opNumber = opNumber;
  }

  // ---- Messages that a replica receives ----

  private onDeliver(event: EventOf<"deliver">, replica: ObservedReplica): void {
    const call = this.calls.get(event.call);
    replica.forming = 0;
    if (call === undefined) return;
    const { message, send: sendEvent } = call;
    replica.committed = Math.max(replica.committed, findHighestCommitNumber(sendEvent.args));
    const { name, view } = message;
    if (name === "other") replica.raiseOpNumberBound(message.opNumber);
    if (view === undefined) return;
    if (name === "other") replica.unread.add(view);
    if (name === "startViewChange" || name === "doViewChange") {
      if (view % this.run.servers === event.server) replica.forming = view;
      getOrInsert(replica.viewChangeSenders, view, () => new Set()).add(event.from);
      if (name === "doViewChange") replica.recordDoViewChange(view, event.from, describedLog(message));
    } else replica.recordPrimaryMessage({ ...message, view });
    // These two messages may replace the replica's log, now or soon.
    if (name !== "startView" && name !== "doViewChange") return;
    replica.opNumber = 0;
    replica.mayBeNormal = true;
  }

  private onReturn(event: EventOf<"return">, replica: ObservedReplica): void {
    const call = this.calls.get(event.call);
    if (call === undefined || call.answers.length === 0) return;
    replica.forming = 0;
    const { name, view } = call.message;
    const reply = call.answers[0];
    replica.normalAtMost = Math.max(replica.normalAtMost, ...call.answers.map((each) => each.view ?? 0));
    if (name === "recovery") this.recordRecoveryReplies(event, replica, call.answers);
    // The reply may carry a whole state, so forget what was known about the replica's log, commit-number and status.
    if (name === "recovery" || name === "other") {
      replica.committed = Number.POSITIVE_INFINITY;
      replica.latestViewReceived = Math.max(replica.latestViewReceived, ...call.answers.map((each) => each.view ?? 0));
      replica.raiseOpNumberBound(name === "recovery" ? undefined : reply.opNumber);
      replica.opNumber = 0;
      replica.mayBeNormal = true;
    }
    if (name === "startViewChange" && view !== undefined) replica.unread.add(view);
    if (view === undefined || reply.view !== view || reply.opNumber === undefined) return;
    const key = `${view} ${event.from}`;
    const most = Math.max(...call.answers.map((each) => each.opNumber ?? 0));
    replica.prepared.set(key, Math.max(most, replica.prepared.get(key) ?? 0));
  }

  /**
   * Records replies to Recovery. Any f + 1 replies suffice if one comes from the primary of the latest view among them.
   */
  private recordRecoveryReplies(
    { from, n }: EventOf<"return">,
    replica: ObservedReplica,
    answers: readonly VrReply[],
  ): void {
    const { recoveryReplies } = replica;
    recoveryReplies.push(...answers.map(({ view = 0 }) => ({ from, view, n })));
    const upTo = (view: number) =>
      new Set(recoveryReplies.filter((each) => each.view <= view).map((each) => each.from)).size;
    const isEnough = recoveryReplies.some(
      (each) => each.view % this.run.servers === each.from && upTo(each.view) > this.backupsNeeded,
    );
    if (isEnough || answers.some(({ view }) => view === undefined)) replica.isRecovering = false;
  }

  // ---- Events at the interface ----

  /**
   * The index that `start` returns may itself be wrong, so we trust it only if the replica's Prepare has the same
   * op-number.
   */
  private recordStart(event: EventOf<"started">, replica: ObservedReplica): void {
    const { index, isLeader } = event;
    const { starting, opNumber } = replica;
    replica.starting = undefined;
    if (!isLeader || starting === undefined) return;
    replica.started.add(starting.command);
    replica.raiseOpNumberBound(starting.prepared ?? Math.max(index, replica.opNumberAtMost + 1));
    if (starting.prepared !== index) return;
    if (index <= opNumber)
      this.reportShortenedLog(event, replica, { kind: "op-number-reused", reported: opNumber, opNumber: index });
    replica.opNumber = index;
  }

  private onApply(event: EventOf<"apply">, replica: ObservedReplica): void {
    const { index } = event;
    const { isPrimary, view, committed, applied } = replica;
    this.reportMistake(event, checkExecution(replica, index));
    replica.applied = index;
    replica.committedBefore = Math.max(index, replica.committedBefore);
    // If the replica skipped an index, the index itself may be wrong, so don't compare it with the commit-number.
    if (index <= committed || !this.hasCommitNumbers || index !== (applied ?? index - 1) + 1) return;
    if (!isPrimary) {
      return this.findings.blame("executed-in-order", event, { kind: "commit-unheard", index, committed });
    }
    if (!this.hasReadablePrepareOk || !replica.started.has(canonical(event.command))) return;
    const backups = this.replicas.filter((_, id) => (replica.prepared.get(`${view} ${id}`) ?? 0) >= index).length;
    if (backups >= this.backupsNeeded) return;
    this.findings.blame("commit-needs-f-backups", event, {
      kind: "too-few-backups",
      index,
      view,
      backups,
      needed: this.backupsNeeded,
    });
  }

  private onState(event: EventOf<"state">, replica: ObservedReplica): void {
    const { server, term: view, isLeader } = event;
    if (view !== replica.view || !isLeader) replica.started.clear();
    replica.view = view;
    replica.isPrimary = isLeader;
    if (!isLeader || view === replica.ledIn) return;
    replica.ledIn = view;
    this.startedViews.add(view);
    replica.markNormalIn(view);
    replica.mayBeNormal = true;
    const primary = view % this.run.servers;
    if (primary !== server)
      return this.findings.blame("primary-by-turns", event, { kind: "primary-out-of-turn", view, primary });
    const senders = [...(replica.logs.get(view)?.keys() ?? [])].filter((id) => id !== server).length;
    if (view === 0 || senders >= this.backupsNeeded || replica.unread.has(view)) return;
    this.findings.blame("majority-of-logs", event, {
      kind: "too-few-logs",
      view,
      others: senders,
      needed: this.backupsNeeded,
    });
  }
}

function describedLog({ lastNormalView, opNumber, commitNumber }: VrMessage): DescribedLog | undefined {
  if (lastNormalView === undefined || opNumber === undefined || commitNumber === undefined) return undefined;
  return { lastNormalView, opNumber, commitNumber };
}
