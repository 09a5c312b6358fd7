/** Guesses why a Viewstamped Replication run got stuck. Every guess cites an event. */
import type { EventOf, NodeId, TraceEvent } from "../../engine/trace/event";
import type { Violation } from "../../laws/violation";
import { parseReply } from "../../protocols/vr/message";
import type { Hint } from "../finding";
import { activityOfLastBoot, RECENT_US, type TraceIndex } from "../trace-index";
import { COMMAND_DEMANDS } from "../ranking";
import { isKind, maxBy } from "../search-lists";
import type { VrSymptom } from "./mistakes";
import type { VrRuleName } from "./rule";

type ProgressHint = Hint<VrRuleName, VrSymptom>;

interface ReplicaSinceBoot {
  id: NodeId;
  boot: EventOf<"boot">;
  events: TraceEvent[];
  state: EventOf<"state"> | undefined;
  applied: number;
  /** Whether the replica has restarted, and has neither executed anything nor become primary since. */
  isRecovering: boolean;
}

export class ProgressHints {
  private readonly replicas: readonly ReplicaSinceBoot[];

  constructor(
    private readonly run: TraceIndex,
    private readonly violation: Violation,
  ) {
    this.replicas = run.ids.flatMap((id) => activitySinceBoot(id, run) ?? []);
  }

  /**
   * Chooses the guess by the unmet demand. For a command that didn't complete, it looks for a missing primary, then for
   * a backup that is behind the primary, and otherwise at the primary itself.
   */
  hint(): ProgressHint | undefined {
    const { law, servers } = this.violation;
    const named = this.replicas.filter(({ id }) => servers.includes(id));
    if (law === "recovery") return named[0] && this.guessRecovery(named[0]);
    if (law === "leader") return this.guessViewChange(named);
    if (!COMMAND_DEMANDS.includes(law)) return undefined;
    const reachable = this.replicas.filter((replica) => named.includes(replica) || this.isReachable(replica));
    const primaries = reachable.filter(({ state }) => state?.isLeader === true);
    const primary = maxBy(primaries, ({ state }) => state!.term);
    if (primary === undefined) return this.guessViewChange(reachable);
    const behind = named.find(({ applied }) => applied < primary.applied);
    if (behind === undefined) return this.guessPrimary(primary, reachable);
    return behind.isRecovering ? this.guessRecovery(behind) : this.guessBackup(behind, primary);
  }

  private hintAt(
    { n, atUs }: TraceEvent,
    { id }: ReplicaSinceBoot,
    rule: VrRuleName,
    mistake: VrSymptom,
  ): ProgressHint {
    return { rule, n, atUs, servers: [id], mistake };
  }

  private isLongAgo({ atUs }: TraceEvent): boolean {
    return this.violation.atUs - atUs > RECENT_US;
  }

  /** Whether the replica's messages were still reaching another replica at the end of the run. */
  private isReachable({ id }: ReplicaSinceBoot): boolean {
    return this.run.eventsOf("deliver").some((each) => each.from === id && each.server !== id && !this.isLongAgo(each));
  }

  private guessRecovery(replica: ReplicaSinceBoot): ProgressHint {
    const requests = replica.events.filter(isKind("send"));
    const last = requests.at(-1);
    const restartHint = (symptom: VrSymptom): ProgressHint =>
      this.hintAt(replica.boot, replica, "recovery-ends", symptom);
    if (last === undefined) return restartHint({ kind: "never-asks-for-log" });
    if (this.isLongAgo(last)) return restartHint({ kind: "stops-asking", last });
    const calls = new Set(requests.map(({ call }) => call));
    const answers = this.run.eventsOf("answer").filter(({ call }) => calls.has(call));
    const views = answers.flatMap(({ reply }) => parseReply(reply)?.view ?? []);
    const own = replica.state?.term ?? 0;
    if (views.length === 0 || Math.max(...views) >= own)
      return restartHint({ kind: "keeps-asking", hasExecuted: replica.applied !== 0 });
    return restartHint({ kind: "asks-from-later-view", view: own, othersView: Math.max(...views) });
  }

  /** Finds a replica that should ask for the next view. A recovering replica must not ask, so it is never blamed. */
  private guessViewChange(replicas: readonly ReplicaSinceBoot[]): ProgressHint | undefined {
    const waiting = replicas.filter(({ isRecovering, state }) => !isRecovering && state?.isLeader === false);
    const latest = maxBy(waiting, ({ state }) => state!.term);
    if (latest === undefined || !this.isLongAgo(latest.state!) || isStillChangingViews(this.run, this.violation))
      return undefined;
    const symptom = { kind: "stays-in-view", view: latest.state!.term } as const;
    return this.hintAt(latest.state!, latest, "silence-changes-the-view", symptom);
  }

  /** Explains why the primary hasn't executed an operation that it accepted. */
  private guessPrimary(primary: ReplicaSinceBoot, reachable: readonly ReplicaSinceBoot[]): ProgressHint | undefined {
    const { events, state, applied } = primary;
    const accepted = events.filter(isKind("started")).findLast(({ isLeader }) => isLeader);
    if (accepted === undefined || accepted.term !== state!.term || accepted.index <= applied) return undefined;
    const start = events.filter(isKind("start")).findLast(({ n }) => n < accepted.n)!;
    const sent = events.findLast((event) => event.kind === "send" && event.args.includes(start.command));
    if (sent === undefined) return undefined;
    if (!this.isLongAgo(sent))
      return reachable.map((backup) => this.guessGap(backup, primary, accepted.index)).find((hint) => hint);
    const symptom = { kind: "prepare-abandoned", index: accepted.index } as const;
    return this.hintAt(sent, primary, "prepare-sent-again", symptom);
  }

  /**
   * Detects a backup that, at the end of the run, still reports a log shorter than the primary's, which ends at
   * `opNumber`.
   */
  private guessGap(backup: ReplicaSinceBoot, primary: ReplicaSinceBoot, opNumber: number): ProgressHint | undefined {
    const last = lastAnswer(backup, primary);
    if (last === undefined || this.isLongAgo(last.event) || last.opNumber >= opNumber) return undefined;
    const symptom = { kind: "log-behind", ownNumber: last.opNumber, primary: primary.id, opNumber } as const;
    return this.hintAt(last.event, backup, "state-transfer-catches-up", symptom);
  }

  /** Explains why a backup hasn't executed an operation that the primary has. */
  private guessBackup(backup: ReplicaSinceBoot, primary: ReplicaSinceBoot): ProgressHint | undefined {
    const index = backup.applied + 1;
    const executed = this.run.eventsOf("apply").find((each) => each.index === index);
    if (executed === undefined) return undefined;
    const last = lastAnswer(backup, primary);
    if (last !== undefined && !this.isLongAgo(last.event)) {
      const symptom = { kind: "commit-ignored", index, primary: primary.id } as const;
      return last.opNumber >= index
        ? this.hintAt(last.event, backup, "commit-told-to-backups", symptom)
        : this.guessGap(backup, primary, primary.applied);
    }
    if (this.wasSent(backup, executed.command)) return undefined;
    const mistake = { kind: "operation-never-arrives", executed, hasRestarted: backup.boot.incarnation > 1 } as const;
    return { rule: "state-transfer-catches-up", n: executed.n, atUs: executed.atUs, servers: [backup.id], mistake };
  }

  /**
   * Whether a message with this command reached the replica. Also true if no message shows the command, as it may be
   * encoded.
   */
  private wasSent({ events }: ReplicaSinceBoot, command: string): boolean {
    const callsOf = (carriers: readonly { call: number }[]): Set<number> => new Set(carriers.map(({ call }) => call));
    const inRequests = callsOf(this.run.events.filter(isKind("send")).filter(({ args }) => args.includes(command)));
    const inReplies = callsOf(this.run.events.filter(isKind("answer")).filter(({ reply }) => reply.includes(command)));
    const bringsCommand = (event: TraceEvent) =>
      event.kind === "deliver" ? inRequests.has(event.call) : event.kind === "return" && inReplies.has(event.call);
    return inRequests.size + inReplies.size === 0 || events.some(bringsCommand);
  }
}

/** Returns a backup's last reply to the primary, if that reply includes an op-number. */
function lastAnswer(
  backup: ReplicaSinceBoot,
  primary: ReplicaSinceBoot,
): { event: TraceEvent; opNumber: number } | undefined {
  const event = backup.events.filter(isKind("answer")).findLast(({ to }) => to === primary.id);
  const opNumber = event && parseReply(event.reply)?.opNumber;
  return event === undefined || opNumber === undefined ? undefined : { event, opNumber };
}

/** Returns a replica's activity since its last boot, or undefined if it is down. */
function activitySinceBoot(id: NodeId, run: TraceIndex): ReplicaSinceBoot | undefined {
  const {
    events: [boot, ...events],
    change,
    applied,
  } = activityOfLastBoot(id, run);
  if (boot?.kind !== "boot" || change?.kind === "crash") return undefined;
  const states = events.filter(isKind("state"));
  const isRecovering = boot.incarnation > 1 && applied === 0 && !states.some(({ isLeader }) => isLeader);
  return { id, boot, events, state: states.at(-1), applied, isRecovering };
}

/** Whether the replicas named in the violation went through several views at the end of the run. */
function isStillChangingViews(run: TraceIndex, { servers, atUs }: Violation): boolean {
  const recent = run
    .eventsOf("state")
    .filter((state) => state.atUs > atUs - 3_000_000 && servers.includes(state.server));
  return new Set(recent.map(({ term }) => term)).size > 2;
}
