/**
 * What one node did during a period of a failed run's replay: its turns (each the handling of one event), and the waits
 * that they left open. The search for the reason why a node is stuck starts from this.
 */
import type { Branch, Probe } from "../../engine/runtime/program";
import type { NodeId, TraceEvent } from "../../engine/trace/event";
import type { LoggedTurn } from "../replay/logged-turns";
import type { RecordedHit } from "../replay/probed";
import type { ProgramStructure } from "../replay/program-structure";
import { endOf, type Recording } from "../replay/recording";

/** An `await` or a blocking call that has begun. */
export interface Wait {
  id: number;
  probe: Probe;
  turn: LoggedTurn;
  /** What it is for, as `Inspected.probed` words it: `reply 5`, `timer` or "". */
  object: string;
  /** Whether a later wait has begun at the same place. Then this one holds up only its own task. */
  isOvertaken?: boolean;
}

export class NodeActivity {
  readonly structure: ProgramStructure;
  /** The node's turns from its last boot to the end of the period, latest first. */
  readonly turnsSinceBoot: LoggedTurn[] = [];
  /** The period's turns, latest first. */
  readonly turns: LoggedTurn[];
  /** The node's events in all of those turns, oldest first. */
  readonly eventsSinceBoot: readonly TraceEvent[];

  /** @param from and `to` are event numbers. The turns of both events are part of the period. */
  constructor(
    readonly run: Recording,
    readonly node: NodeId,
    readonly from: number,
    readonly to: number,
  ) {
    this.structure = run.structure;
    const own = run.events.slice(0, to + 1).filter((event) => "server" in event && event.server === node);
    // If the recording ends early, the last line or wait that is known would mislead.
    const isKnown = !run.lines.turnAt(own.findLast(({ n }) => run.lines.turnAt(n))?.n ?? -1)?.isLost;
    for (let turn = run.lastTurn(node, to); isKnown && turn !== undefined; turn = turn.previous)
      this.turnsSinceBoot.push(turn);
    const first = run.lines.turnAt(from);
    this.turns = this.turnsSinceBoot.filter((turn) => turn.n >= from || turn === first);
    this.eventsSinceBoot = own.filter(({ n }) => n >= (this.turnsSinceBoot.at(-1)?.n ?? 0));
  }

  hasRun(turn: LoggedTurn, branch: Branch): boolean {
    return this.run.lines.branchesOf(turn).includes(branch);
  }

  /** Returns the last hit at one of the probes since the boot. */
  lastHitAt(probes: readonly Probe[]): RecordedHit | undefined {
    return this.turnsSinceBoot.length === 0 ? undefined : this.run.lastBefore(endOf(this.turnsSinceBoot[0]), probes);
  }

  /** Returns the waits that are open at the end of the period, oldest first. */
  openWaits(): Wait[] {
    const open = new Map<string, Wait>();
    const latest = new Map<Probe, LoggedTurn>();
    for (const turn of this.turnsSinceBoot.toReversed())
      // The recording has a line such as `12 +3 reply 5` when wait 3 begins at probe 12, and `12 -3` when it ends.
      for (const [, number, sign, id, object] of turn.probed.matchAll(/^(\d+) ([+-])(\d+) ?(.*)$/gm)) {
        const probe = this.structure.probes.at(Number(number));
        if (probe?.kind !== "wait") continue;
        if (sign === "+" && !open.has(id)) latest.set(probe, turn);
        if (sign === "-") open.delete(id);
        else open.set(id, { ...(open.get(id) ?? { id: Number(id), probe, turn }), object });
      }
    return [...open.values()].map((wait) => ({ ...wait, isOvertaken: latest.get(wait.probe) !== wait.turn }));
  }

  /** Returns the hit at which a wait began. */
  hitOf({ turn, probe, id }: Wait): RecordedHit {
    return this.run.lines.hitsOf(turn).find((hit) => hit.probe === probe && parseInt(hit.result) === id)!;
  }
}
