/**
 * The goals of the pairs. They read from a trace which messages were stale, and what their receivers had done
 * meanwhile.
 */
import { goal, type Goal } from "../../laws/goals/goal";
import type { Delivery, RunView, TermAndRole } from "../../laws/goals/run-view";
import { groupBy } from "../../base/group-by";
import { heldIn, type Held } from "./held";
import { kindOf } from "./kinds";

/** A message's way to its receiver, which ends in event `n`. */
type Transit = Pick<Delivery, "to" | "n" | "before"> & { sent: { n: number } };

/** A change that a message's receiver may go through while the message is in transit. */
interface ReceiverChange {
  /** Completes "its receiver has". */
  text: string;
  holds: (run: RunView, transit: Transit) => boolean;
}

function did(text: string, kind: "apply" | "applySnapshot" | "boot"): ReceiverChange {
  return { text, holds: (run, { to, sent, n }) => run.between(kind, to, sent.n, n).length > 0 };
}

export const applied = did("applied more entries", "apply");
export const installed = did("installed a snapshot", "applySnapshot");
export const restarted = did("restarted", "boot");

export const compacted: ReceiverChange = {
  text: "compacted its log",
  holds: (run, { to, sent, n }) =>
    run.between("save", to, sent.n, n).some(({ snapshot }) => snapshot !== undefined) ||
    run.between("snapshot", to, sent.n, n).length > 0,
};

export const enteredTerm: ReceiverChange = {
  text: "entered a new term",
  holds: (run, { to, sent, before }) => !before.isLeader && before.term > run.stateAt(to, sent.n).term,
};

export const beenDeposed: ReceiverChange = { text: "been deposed", holds: ledEarlier({ isLeader: false }) };
export const ledAgain: ReceiverChange = { text: "become leader again", holds: ledEarlier({ isLeader: true }) };

function ledEarlier(now: { isLeader: boolean }): ReceiverChange["holds"] {
  return (run, { to, sent, n, before }) => {
    const states: TermAndRole[] = [run.stateAt(to, sent.n), ...run.between("state", to, sent.n, n)];
    return before.isLeader === now.isLeader && states.some(({ isLeader, term }) => isLeader && term < before.term);
  };
}

export function losesBothWays(name: string): Goal {
  return goal(name, (run) => {
    const lost = run.all("lose").filter(({ why }) => why === "lost");
    const links = new Set(lost.map(({ from, to }) => `${from} ${to}`));
    return lost.some(({ from, to }) => links.has(`${to} ${from}`));
  });
}

export function isCopy({ arrived }: Delivery): boolean {
  return arrived.kind === "deliver" && arrived.copy > 0;
}

/** Returns the deliveries of messages that the tester had held. */
export function lateIn(run: RunView): Delivery[] {
  const held = new Set(run.all("held").map(({ call, to }) => `${call} ${to}`));
  return run.deliveries.filter((each) => !isCopy(each) && held.has(`${each.request.call} ${each.to}`));
}

/** The goal that some server gets held messages after the change, including every kind that was held for it. */
export function lateAfter({ text, holds: hasChanged }: ReceiverChange): Goal {
  return goal(`each kind of held answer arrives late, after its receiver has ${text}`, (run) =>
    outlastChange(run, hasChanged, "delivered"),
  );
}

/** Like {@link lateAfter}, but the held messages are lost. */
export function lostAcross({ text, holds: hasChanged }: ReceiverChange): Goal {
  return goal(`each kind of held answer is lost, after its receiver has ${text}`, (run) =>
    outlastChange(run, hasChanged, "dropped"),
  );
}

/** The goal that a new message to a server is lost after the change. It suits a follower, which waits for no answer. */
export function lostSince({ text, holds: hasChanged }: ReceiverChange): Goal {
  return goal(`a message is lost, after its receiver has ${text}`, (run) =>
    heldIn(run).some((each) => each.fate === "dropped" && hasChanged(run, { ...each, sent: run.events[0] })),
  );
}

/** Whether each kind of message that was held for some server meets this fate after the server's change. */
function outlastChange(run: RunView, hasChanged: ReceiverChange["holds"], fate: Held["fate"]): boolean {
  return [...groupBy(heldIn(run), ({ to }) => to).values()].some((held) => {
    const stale = held.filter((each) => each.fate === fate && hasChanged(run, each));
    if (stale.length === 0) return false;
    const [first] = stale;
    // The tester drops other messages to stage the change, and returns early answers to a program that waits for them.
    const owed = held.filter(
      (each) => each.fate !== "dropped" && each.n > first.sent.n && hasChanged(run, { ...first, sent: each.sent }),
    );
    // If a program's change takes longer than a call may, then no reply can outlast it.
    const possible = owed.filter((each) => each.fate !== "expired" || hasChanged(run, each));
    return possible.every(({ kind }) => stale.some((each) => each.kind === kind));
  });
}

/**
 * The goal that some server gets a request again after the change, for each kind of request that its peers had sent it.
 */
export function repeatedAfter({ text, holds: hasChanged }: ReceiverChange): Goal {
  return goal(`each kind of request arrives again, after its receiver has ${text}`, (run) => {
    const stale = run.deliveries.filter((each) => isCopy(each) && hasChanged(run, each));
    return [...groupBy(stale, ({ to }) => to).values()].some((own) => hasEveryKind(run, own));
  });
}

function hasEveryKind(run: RunView, stale: readonly Delivery[]): boolean {
  const kinds = new Set(stale.map(({ request }) => kindOf(request.method, request.args)));
  const last = Math.max(...stale.map(({ sent }) => sent.n));
  return run
    .all("send")
    .filter(({ n, server, to }) => n <= last && to === stale[0].to && server !== to && server < run.servers)
    .every(({ method, args }) => kinds.has(kindOf(method, args)));
}
