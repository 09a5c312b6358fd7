/** Describes a move of a hand-driven run, such as "cut S0 ↔ S1", for the playground's list of moves. */
import type { NodeId } from "../../engine/trace/event";
import type { Action } from "./drive";

export function describeMove(move: Action, name: (node: NodeId) => string): string {
  switch (move.kind) {
    case "timeOut":
      return `fire ${name(move.node)}'s timer`;
    case "command":
      return `give ${name(move.node)} a command`;
    case "snapshot":
      return `take a snapshot at ${name(move.node)}`;
    case "cut":
    case "mend":
      return `${move.kind === "cut" ? "cut" : "restore"} ${name(move.from)} ↔ ${name(move.to)}`;
    case "cutOneWay":
      return `cut ${name(move.from)} → ${name(move.to)}`;
    case "hold":
    case "drop":
      return `${move.kind} a message from ${name(move.from)} to ${name(move.to)}`;
    case "release":
      return "release a held message";
    case "discard":
      return "drop a held message";
    case "heal":
      return "heal all links";
    case "clerk":
      return `start a new ${move.client || "clerk"}`;
    case "ask":
      return `${name(move.node)} calls ${move.op}(${move.args.map((arg) => JSON.stringify(arg)).join(", ")})`;
    default:
      return `${move.kind} ${name(move.node)}`;
  }
}
