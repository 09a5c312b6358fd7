/**
 * Defines how the timeline page draws a Viewstamped Replication run: status, view, op-number, commit-number and message
 * names.
 */
import { parseFields } from "../../engine/trace/json-text";
import { methodName } from "../../engine/trace/event";
import { formatKnown, plainLabel, type Gist, type MessageToLabel, type Picture } from "../picture";
import { parseRequest, parseReply } from "../../protocols/vr/message";
import { numbers } from "../../protocols/vr/numbers";
import { BLANK_STATE, type Known, type ObservedState } from "../server-state";
import { Servers } from "../server-tracker";

interface VrState extends ObservedState {
  status: Known<string>;
  opNumber: Known<number>;
}

type VrFields = { [name: string]: unknown };

function numberIn(fields: VrFields, ...names: string[]): number | undefined {
  return names.map((name) => fields[name]).find((value): value is number => typeof value === "number");
}

/**
 * Reads a log wrapped in a class with exactly one list. If the class has numeric fields, one must be the base offset.
 */
function ownLogIn({ logSizes = {} }: VrFields): { length?: number; base?: number | undefined } {
  const sizes = Object.entries(logSizes as VrFields);
  const lists = sizes.flatMap(([, size]) => (Array.isArray(size) ? [size[0] as number] : []));
  const numbers = sizes.filter(([, size]) => typeof size === "number");
  const base = numbers.find(([name]) => /base|offset|after|checkpoint|snapshot|dropped|compacted/i.test(name));
  if (lists.length !== 1 || (base === undefined && numbers.length > 0)) return {};
  return { length: lists[0], base: base?.[1] as number | undefined };
}

/** Reads a replica's own fields, if they have the paper's names. */
class VrServers extends Servers<VrState> {
  private readonly fields: VrFields[] = [];

  protected override boot(id: number, incarnation: number): void {
    super.boot(id, incarnation);
    this.fields[id] = {};
  }

  protected override onInspectedFields(id: number, inspected: VrFields): void {
    const { log, ...others } = inspected;
    const fields = Object.assign((this.fields[id] ??= {}), others);
    // A changed list is encoded as the number of unchanged items, followed by the new items.
    if (Array.isArray(log)) fields.length = (log[0] as number) + log.length - 1;
    const own = ownLogIn(fields);
    const length = numberIn(fields, "length") ?? own.length;
    const base = own.base ?? numberIn(fields, "checkpointNumber", "checkpointOp") ?? 0;
    const opNumber = numberIn(fields, "opNumber") ?? (length === undefined ? undefined : base + length);
    const commitNumber = numberIn(fields, "commitNumber");
    this.change(id, {
      ...(typeof fields.status === "string" && { status: { value: fields.status } }),
      ...(opNumber !== undefined && { opNumber: { value: opNumber } }),
      ...(commitNumber !== undefined && { commitIndex: { value: commitNumber } }),
    });
  }
}

export const picture: Picture<VrState> = {
  numbers,
  logWords: { snapshot: "checkpoint", committed: "committed" },
  servers: (count) => new VrServers(count, { ...BLANK_STATE, status: {}, opNumber: {} }),
  factsOf: ({ role, status, term, opNumber, commitIndex, lastApplied }) => [
    { name: "role", text: formatKnown(role, (value) => (value === "leader" ? "primary" : "backup")) },
    { name: "status", text: formatKnown(status) },
    { name: "view", text: formatKnown(term) },
    { name: "op-number", text: formatKnown(opNumber) },
    { name: "commit-number", text: formatKnown(commitIndex) },
    { name: "executed", text: formatKnown(lastApplied) },
  ],
  labelOf,
  gistOf: ({ method, part }) => (part === "request" ? GISTS.get(method) : undefined),
  noteOf: ({ status }) => (status.value?.toLowerCase() === "normal" ? undefined : status.value),
  endOf: ({ opNumber }) => opNumber.value,
};

const GISTS = new Map<string, Gist>([
  ["Replica.prepare", "entries"],
  ["Replica.commit", "heartbeat"],
]);

/** Returns a label such as `prepare v2 #7`, `ok v2 #7` or `startViewChange v3`. */
function labelOf({ method, part, json }: MessageToLabel): string {
  const message = parseRequest(method, json);
  if (message === undefined) return plainLabel({ method, part, json });
  const { view, opNumber } = part === "reply" ? (parseReply(json) ?? {}) : message;
  const where = (view === undefined ? "" : ` v${view}`) + (opNumber === undefined ? "" : ` #${opNumber}`);
  if (part === "request") return `${methodName(method)}${where}`;
  return json === "null"
    ? "empty reply"
    : `${message.name === "recovery" || "log" in parseFields(json) ? "state" : "ok"}${where}`;
}
