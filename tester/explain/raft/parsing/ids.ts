/**
 * Translates the server IDs in a student's Raft messages and saved votes to the tester's node numbers, for the
 * diagnosis.
 */
import type { NodeId } from "../../../engine/trace/event";
import { mostCommon } from "./json";

/** The values that programs use for "no server". */
const NOBODY: readonly unknown[] = [null, undefined, -1, "", false];

/**
 * Maps a program's server IDs to nodes. It learns the IDs from vote requests: they may be strings, or count from 0 or
 * 1.
 */
export class Ids {
  private readonly nodes = new Map<string, NodeId>();
  private readonly areNumbers: boolean;

  /** @param claims an (ID, node) pair for each time that a server identified itself */
  constructor(claims: readonly (readonly [id: unknown, node: NodeId])[]) {
    for (const [key, uses] of Map.groupBy(claims, ([id]) => JSON.stringify(id)))
      this.nodes.set(key, mostCommon(uses.map(([, node]) => node))!.value);
    this.areNumbers = claims.length > 0 && claims.every(([id]) => typeof id === "number");
  }

  /** Returns the node with this ID, null for "no server", or undefined for an ID that no server has used. */
  nodeOf(id: unknown): NodeId | null | undefined {
    const known = id === undefined ? undefined : this.nodes.get(JSON.stringify(id));
    if (known !== undefined) return known;
    // If server IDs are numbers, a word such as "none" means no server.
    const isWord = this.areNumbers && typeof id === "string" && Number.isNaN(Number(id));
    return isWord || NOBODY.includes(id) ? null : undefined;
  }
}
