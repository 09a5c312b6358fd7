/** Parses Viewstamped Replication messages, as the starter declares them. Messages of any other shape are ignored. */
import { parseFields } from "../../engine/trace/json-text";
import type { JsonText } from "../../engine/trace/event";

/** A request between replicas. A field is undefined if it is missing or invalid. */
export interface VrMessage {
  name: "prepare" | "commit" | "startViewChange" | "doViewChange" | "startView" | "recovery" | "other";
  view?: number | undefined;
  opNumber?: number | undefined;
  lastNormalView?: number | undefined;
  commitNumber?: number | undefined;
}

const NAMES: readonly string[] = ["prepare", "commit", "startViewChange", "doViewChange", "startView", "recovery"];

const asCount = (value: unknown): number | undefined =>
  Number.isSafeInteger(value) && (value as number) >= 0 ? (value as number) : undefined;

/** Parses a request. Returns undefined if it isn't addressed to a replica. */
export function parseRequest(method: string, args: JsonText): VrMessage | undefined {
  if (!method.startsWith("Replica.")) return undefined;
  const name = method.slice("Replica.".length);
  const { view, opNumber, lastNormalView, commitNumber } = parseFields(args);
  return {
    name: NAMES.includes(name) ? (name as VrMessage["name"]) : "other",
    view: asCount(view),
    opNumber: asCount(opNumber),
    lastNormalView: asCount(lastNormalView),
    commitNumber: asCount(commitNumber),
  };
}

export interface VrReply {
  view?: number | undefined;
  opNumber?: number | undefined;
}

export function parseReply(json: JsonText): VrReply | undefined {
  if (json === "null") return undefined;
  const { view, opNumber } = parseFields(json);
  return { view: asCount(view), opNumber: asCount(opNumber) };
}

/** Returns the highest `commitNumber` at any depth of a JSON text, or −1. */
export function findHighestCommitNumber(text: JsonText): number {
  const found = [...text.matchAll(/"commitNumber":(\d+)/g)].map(([, number]) => Number(number));
  return Math.max(-1, ...found);
}
