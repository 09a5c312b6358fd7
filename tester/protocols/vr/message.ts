/** The messages of Viewstamped Replication, by the methods and fields of the starter. What has another shape isn't read. */
import type { JsonText } from "../../engine/trace/event";
import { fieldsOf } from "../../engine/trace/json-text";

/** A request between replicas, as far as its fields can be read. */
export interface Message {
  name: "prepare" | "commit" | "startViewChange" | "doViewChange" | "startView" | "recovery" | "other";
  view?: number | undefined;
  opNumber?: number | undefined;
  lastNormalView?: number | undefined;
  commitNumber?: number | undefined;
}

const NAMES: readonly string[] = ["prepare", "commit", "startViewChange", "doViewChange", "startView", "recovery"];

const count = (value: unknown): number | undefined =>
  Number.isSafeInteger(value) && (value as number) >= 0 ? (value as number) : undefined;

/** `undefined` for a call that isn't one replica's to another. */
export function messageOf(method: string, args: JsonText): Message | undefined {
  if (!method.startsWith("Replica.")) return undefined;
  const name = method.slice("Replica.".length);
  const { view, opNumber, lastNormalView, commitNumber } = fieldsOf(args);
  return {
    name: NAMES.includes(name) ? (name as Message["name"]) : "other",
    view: count(view),
    opNumber: count(opNumber),
    lastNormalView: count(lastNormalView),
    commitNumber: count(commitNumber),
  };
}

/** An answer that says something: `null` is none. */
export interface Reply {
  view?: number | undefined;
  opNumber?: number | undefined;
}

export function replyOf(json: JsonText): Reply | undefined {
  if (json === "null") return undefined;
  const { view, opNumber } = fieldsOf(json);
  return { view: count(view), opNumber: count(opNumber) };
}

/** The highest commit-number that a text tells, however deep it lies there; −1 for none. */
export function commitNumberIn(text: JsonText): number {
  const found = [...text.matchAll(/"commitNumber":(\d+)/g)].map(([, number]) => Number(number));
  return Math.max(-1, ...found);
}
