/**
 * Builds the playground's menus for a hand-driven run. An offer is a menu item: a move, such as "Crash" or "Hold the
 * message", that the user can make on a server, link, message or timer at one point in the run.
 */
import { mayRestart, type HandRules } from "../../course/hand-rules";
import type { NodeId, TraceEvent } from "../../engine/trace/event";
import type { RunAnimation } from "../../report/cluster-view/run-animation";
import type { Moment } from "../../report/cluster-view/moment";
import type { ServerAppearance } from "../../report/cluster-view/server-appearance";
import type { SpriteTarget } from "../../report/cluster-view/sprite";
import { eventIndexAt, type Drive, type Action } from "./drive";

/** One menu item. Its move is computed only if the user chooses it. */
export interface Offer {
  label: string;
  move: () => Action;
}

type LinkDirection = { from: NodeId; to: NodeId };

/** A move that held or dropped a message. */
interface MessageClaim {
  atUs: number;
  /** The index of the event that sent the message. */
  sent: number | undefined;
  /** The number of the hold; absent for a drop. */
  hold: number | undefined;
}

const offer = (label: string, move: Action): Offer => ({ label, move: () => move });

/** The menus of one run. `drive` is the list of the user's timed moves, and `animation` holds the run's events. */
export class Offers {
  private readonly claims: MessageClaim[];

  constructor(
    private readonly rules: HandRules,
    private readonly drive: Drive,
    private readonly animation: RunAnimation,
  ) {
    // The trace has exactly one "hold" fault for each move that holds or drops a message, in the same order.
    const holdFaults = animation.events.filter((event) => event.kind === "fault" && event.verb === "hold");
    let holds = 0;
    this.claims = drive.timed
      // Only `hold` and `drop` have `newer`. It identifies their message, as the number of later messages on the same
      // link.
      .flatMap(({ atUs, move }) => ("newer" in move ? [{ atUs, move }] : []))
      .map(({ atUs, move }, i) => ({
        atUs,
        sent: this.sentOn(move, holdFaults[i]?.n ?? 0).at(-1 - move.newer)?.n,
        hold: move.kind === "hold" ? holds++ : undefined,
      }));
  }

  /** Returns the menu for what the user clicked, at the moment that the picture shows. */
  at(target: SpriteTarget, moment: Moment): Offer[] {
    const earlierMoves = this.drive.upTo(moment.atUs).map(({ move }) => move);
    switch (target.kind) {
      case "server":
        return [...this.atServer(moment.servers[target.id]), connectionOffer(target.id, earlierMoves)];
      case "clerk":
        return [connectionOffer(target.id, earlierMoves)];
      case "link":
        return this.atLink(target.between, earlierMoves);
      case "message":
        return this.atMessage(target, moment.atUs, earlierMoves);
      case "timer": {
        const node = target.timer.server;
        return moment.servers[node].isPaused ? [] : [offer("Fire the timer now", { kind: "timeOut", node })];
      }
    }
  }

  private atServer({ id: node, isUp, isPaused }: ServerAppearance): Offer[] {
    const { mayStart, maySnapshot } = this.rules;
    if (!isUp)
      return mayRestart(this.rules, this.animation.servers, node) ? [offer("Restart", { kind: "restart", node })] : [];
    const crash = offer("Crash", { kind: "crash", node });
    if (isPaused) return [offer("Resume", { kind: "resume", node }), crash];
    return [
      ...(mayStart ? [offer("Give a command", { kind: "command", node })] : []),
      offer("Fire its timer", { kind: "timeOut", node }),
      ...(maySnapshot ? [offer("Take a snapshot", { kind: "snapshot", node })] : []),
      crash,
      offer("Pause", { kind: "pause", node }),
    ];
  }

  private atLink([from, to]: [NodeId, NodeId], earlierMoves: readonly Action[]): Offer[] {
    const { name } = this.animation;
    const directions = [
      { from, to },
      { from: to, to: from },
    ];
    const open = directions.filter((link) => !isCut(link, earlierMoves));
    const restore = offer("Restore the link", { kind: "mend", from, to });
    const cut = offer("Cut the link", { kind: "cut", from, to });
    if (open.length < 2) return open.length === 0 ? [restore] : [restore, cut];
    const oneWay = (link: LinkDirection): Offer =>
      offer(`Cut only ${name(link.from)} → ${name(link.to)}`, { kind: "cutOneWay", ...link });
    return [cut, ...open.map(oneWay)];
  }

  private atMessage(
    { message, isHeld }: Extract<SpriteTarget, { kind: "message" }>,
    nowUs: number,
    earlierMoves: readonly Action[],
  ): Offer[] {
    const { from, to } = message;
    if (from === to) return [];
    const claim = this.claims.findLast(({ atUs, sent }) => sent === message.sent && atUs <= nowUs);
    // The message has been dropped, or is held and hasn't been released or discarded since.
    if (claim !== undefined && !earlierMoves.some((move) => "hold" in move && move.hold === claim.hold)) {
      const { hold } = claim;
      if (hold === undefined || !isHeld) return [];
      return [
        offer("Release the message", { kind: "release", hold }),
        offer("Drop the message", { kind: "discard", hold }),
      ];
    }
    const newer = (): number =>
      this.sentOn(message, eventIndexAt(this.animation.events, nowUs)).filter(({ n }) => n > message.sent).length;
    return [
      { label: "Hold the message", move: () => ({ kind: "hold", from, to, newer: newer() }) },
      { label: "Drop the message", move: () => ({ kind: "drop", from, to, newer: newer() }) },
    ];
  }

  /** Returns the events up to index `place` that sent a message on a link. */
  private sentOn({ from, to }: LinkDirection, place: number): TraceEvent[] {
    const isSent = (event: TraceEvent): boolean =>
      (event.kind === "send" || event.kind === "answer") && event.server === from && event.to === to;
    return this.animation.events.slice(0, place + 1).filter(isSent);
  }
}

function connectionOffer(node: NodeId, earlierMoves: readonly Action[]): Offer {
  const last = earlierMoves.findLast(
    (move) => move.kind === "heal" || (/connect$/.test(move.kind) && "node" in move && move.node === node),
  );
  if (last?.kind === "disconnect") return offer("Reconnect", { kind: "reconnect", node });
  return offer("Disconnect", { kind: "disconnect", node });
}

/** Whether the latest move that affects this direction of a link has cut it. */
function isCut({ from, to }: LinkDirection, earlierMoves: readonly Action[]): boolean {
  const last = earlierMoves.findLast((move) => {
    if (!("from" in move) || "newer" in move) return move.kind === "heal";
    return (
      (move.from === from && move.to === to) || (move.kind !== "cutOneWay" && move.from === to && move.to === from)
    );
  });
  return last?.kind === "cut" || last?.kind === "cutOneWay";
}
