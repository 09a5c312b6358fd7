/**
 * The name and the allowed moves of the by-hand scenario, in which a user of the playground injects each fault and
 * command with a click. The playground's page imports this file without the simulator.
 */
import type { OperationSignature } from "../engine/runtime/entries";
import type { Move } from "../engine/trace/moves";
import { acceptsArguments } from "../engine/cluster/clerk";

const NAME = /^by-hand-([1-9]\d?)$/;

export function byHandName(servers: number): string {
  return `by-hand-${servers}`;
}

/** Returns the number of servers in a by-hand scenario's name, or undefined for any other name. */
export function parseByHandSize(name: string): number | undefined {
  return NAME.test(name) ? Number(NAME.exec(name)![1]) : undefined;
}

/**
 * The moves that a lab part allows. Only actions that its tests take are allowed, so no move needs code from a later
 * part.
 */
export interface HandRules {
  /** The allowed cluster sizes, in ascending order. */
  sizes: readonly number[];
  mayStart: boolean;
  mayRestart: boolean;
  /** For each cluster size, the servers that run no replica. They store nothing on disk, so they can't be restarted. */
  plain: Readonly<Record<number, readonly number[]>>;
  maySnapshot: boolean;
  /** The operations of each client class. The service's own clerk has the key "". */
  clients: Readonly<Record<string, Readonly<Record<string, OperationSignature>>>>;
}

export function mayRestart(rules: HandRules, servers: number, id: number): boolean {
  return rules.mayRestart && rules.plain[servers]?.includes(id) !== true;
}

/** Drops the moves that the lab part doesn't allow, or that refer to a node or held message that doesn't exist. */
export function allowedMoves(moves: readonly Move[], rules: HandRules, servers: number): Move[] {
  const clerks: string[] = [];
  let holds = 0;
  const isNode = (node: number): boolean => node < servers + clerks.length;
  const isAllowed = (move: Move): boolean => {
    if (move.kind === "clerk") return Object.hasOwn(rules.clients, move.client);
    if (move.kind === "ask")
      return (
        isNode(move.node) && acceptsArguments(rules.clients[clerks[move.node - servers]] ?? {}, move.op, move.args)
      );
    if (move.kind === "disconnect" || move.kind === "reconnect") return isNode(move.node);
    if ("hold" in move) return move.hold < holds;
    if ("from" in move) return isNode(move.from) && isNode(move.to) && move.from !== move.to;
    if (!("node" in move)) return true;
    const isAllowedByKind: Partial<Record<Move["kind"], boolean>> = {
      command: rules.mayStart,
      restart: mayRestart(rules, servers, move.node),
      snapshot: rules.maySnapshot,
    };
    return move.node < servers && (isAllowedByKind[move.kind] ?? true);
  };
  return moves.filter((move) => {
    if (!isAllowed(move)) return false;
    if (move.kind === "clerk") clerks.push(move.client);
    if (move.kind === "hold") holds++;
    return true;
  });
}
