/**
 * The TCP protocol between a cluster and `raftlab live host`: one line of JSON per message, one connection per server.
 */
import { randomBytes } from "node:crypto";
import type { Program } from "../../engine/runtime/program";
import type { FromNode, ToNode } from "../node-messages";
import type { DiskKind } from "../live-process";

export type ToHost =
  /** The first message. Both sides must run the same version of the kit. */
  | { kind: "hello"; secret: string; kit: string }
  /** Names the cluster and the server, and says how many bytes of the server's record the cluster already has. */
  | { kind: "about"; cluster: string; name: string; program: Program; knownBytes: number }
  /** Starts the server. `atUs` is the cluster's current time. */
  | { kind: "begin"; atUs: number; disk: DiskKind }
  | { kind: "write"; message: ToNode }
  | { kind: "signal"; signal: "kill" | "pause" | "resume" };

export type FromHost =
  | { kind: "refused"; why: string }
  /** New lines of the server's record. */
  | { kind: "record"; text: string }
  /** The whole record has been sent. */
  | { kind: "ready" }
  | { kind: "up"; pid: number | undefined }
  | { kind: "output"; output: FromNode }
  /** The process has exited, and its record is complete. */
  | { kind: "gone"; how: string };

/** Returns a random cluster ID. Other machines store the cluster's files in a folder with that name. */
export function newClusterId(): string {
  return randomBytes(8).toString("hex");
}

export function isClusterId(name: string): boolean {
  return /^[0-9a-f]{16}$/.test(name);
}
