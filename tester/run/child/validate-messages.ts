/**
 * Validates the messages from a child process.
 *
 * A submission that escapes its realm controls the child and can send anything. It can then forge its own outcomes, but
 * it can't reply for a different run or send a malformed message. Only the fields in the schemas are copied.
 */
import * as z from "zod";
import { sha256 } from "../../base/platform/sha256";
import { tryParseJson } from "../../base/text/json";
import { count, list, text, texts } from "../../engine/trace/bounded";
import type { Inspected } from "../../engine/trace/inspected";
import { Trace } from "../../engine/trace/trace";
import { NEVER } from "../branch-log";
import type { BusyNode } from "../busy-node";
import type { RunChoices } from "../choices";
import type { RunSize } from "../run-size";
import type { Notice, FromChild, RunReply, RunRequest, PositionReport } from "./child-messages";
import type { RunOutcome } from "../outcome";
import { outcomeSchema } from "../outcome-schema";
import type { AbstractState } from "../abstract-states";
import type { RunName } from "../../course/run-name";
import { tokenOf } from "../../course/token";
import { checkEdits } from "../../extra-runs/audits/stories/library";

/** Thrown for a message that an intact child process would never send. */
export class InvalidMessage extends Error {}

/** An edit that a search could apply to a run. */
const edit = z.discriminatedUnion("kind", [
  z.object({ kind: z.enum(["lose", "delay", "double"]), from: count, to: count, number: count }),
  z.object({ kind: z.enum(["crash", "expire"]), server: count, number: count }),
]);

const choices = z.object({
  choices: list(z.object({ n: count, edit })),
  shape: text(200),
}) satisfies z.ZodType<RunChoices>;

const runSize = z.object({
  servers: count,
  faults: count,
  commands: count,
  delivered: count,
  lengthUs: count,
}) satisfies z.ZodType<RunSize>;

const abstractState = z.object({ id: count, fault: count }) satisfies z.ZodType<AbstractState>;

const inspected = z.object({
  n: count,
  server: count,
  fields: z.string(),
  printedAt: z.array(text()).optional(),
  ran: text().optional(),
  probed: z.string().optional(),
}) satisfies z.ZodType<Inspected>;

const reply = z.object({
  outcome: outcomeSchema,
  trace: z.string().optional(),
  traceExceeds: count.optional(),
  beginning: z.string().optional(),
  choices: choices.optional(),
  played: z.object({ applied: z.string(), isStuck: z.boolean() }).optional(),
  runSize: runSize.optional(),
  abstractStates: list(abstractState).optional(),
  faultsAtUs: list(count).optional(),
  branches: list(z.int().min(NEVER)).optional(),
  states: list(inspected).optional(),
}) satisfies z.ZodType<RunReply>;

const busyNode = z.object({
  kind: z.enum(["flood", "spin"]),
  node: count,
  servers: count,
  rate: count,
}) satisfies z.ZodType<BusyNode>;

const message = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("reply"), reply, residentMb: z.number().nonnegative() }),
  z.object({ kind: z.literal("unloadable"), text: text() }),
  z.object({ kind: z.literal("fault"), text: text() }),
  z.object({ kind: z.literal("follow-up"), edits: text() }),
  z.object({ kind: z.literal("progress") }),
  z.object({ kind: z.literal("busy"), busy: busyNode.optional() }),
]) satisfies z.ZodType<FromChild | Notice>;

const positionReport = z.object({
  server: z.int().min(-1),
  atUs: count,
  frames: texts.optional(),
  goesOn: z.literal(true).optional(),
}) satisfies z.ZodType<PositionReport>;

/** Maps each optional field of a reply to the request field that asks for it. */
const REQUESTED_BY = {
  choices: "choices",
  played: "guess",
  runSize: "runSize",
  abstractStates: "abstractStates",
  faultsAtUs: "abstractStates",
  branches: "branches",
  states: "inspects",
} as const;

/** Whether an outcome, or a trace's first event, names the requested run. */
function isSameRun(request: RunName, run: RunName): boolean {
  const names = ["lab", "scenario", "seed", "edits"] as const;
  return names.every((name) => run[name] === request[name]);
}

function checkReply(request: RunRequest, { outcome, trace, ...extras }: RunReply): void {
  const { verdict, violation, traceHash } = outcome;
  const isHashSkipped = (request.guess || (request.skipsHash && verdict === "pass")) && traceHash === "";
  if (!isHashSkipped && !/^[0-9a-f]{64}$/.test(traceHash)) throw new InvalidMessage("traceHash is not a hash");
  const isBroken = verdict === "fail" || verdict === "not-started";
  if (isBroken !== (violation !== undefined)) throw new InvalidMessage("verdict and violation contradict each other");
  if (trace !== undefined && request.trace === "never") throw new InvalidMessage("the reply has an unrequested trace");
  for (const [name, option] of Object.entries(REQUESTED_BY) as [keyof typeof REQUESTED_BY, keyof RunRequest][]) {
    if (extras[name] !== undefined && request[option] === undefined)
      throw new InvalidMessage(`the reply has unrequested ${name}`);
  }
  if (trace !== undefined) checkTrace(trace, outcome, request);
  if (extras.beginning !== undefined) parseRunEvents(extras.beginning, request);
}

/** Checks that a trace is well formed and belongs to the run, so that pages and the diagnosis can trust it. */
function checkTrace(jsonl: string, { traceHash, violation }: RunOutcome, request: RunRequest): void {
  if (sha256([jsonl]) !== traceHash) throw new InvalidMessage("the trace doesn't match its hash");
  const events = parseRunEvents(jsonl, request);
  if (violation !== undefined && violation.n >= events.length)
    throw new InvalidMessage("the trace ends before the violation");
}

function parseRunEvents(jsonl: string, request: RunRequest): Trace["events"] {
  const { events, isMigrated } = parseTrace(jsonl);
  if (isMigrated) throw new InvalidMessage("the trace has an older format");
  const [run] = events;
  if (run?.kind !== "run" || !isSameRun(request, run)) throw new InvalidMessage("the trace belongs to another run");
  return events;
}

function parseTrace(jsonl: string): Trace {
  try {
    return Trace.parse(jsonl);
  } catch (error) {
    throw new InvalidMessage((error as Error).message);
  }
}

/** Parses a child's reply to `request`. @throws InvalidMessage */
export function parseChildMessage(line: string, request: RunRequest): FromChild | Notice {
  const json = tryParseJson(line);
  if (json === undefined) throw new InvalidMessage("a message isn't valid JSON");
  const { data, error } = message.safeParse(json);
  if (error !== undefined) {
    const [{ path, message: complaint }] = error.issues;
    throw new InvalidMessage(`${["message", ...path].join(".")}: ${complaint}`);
  }
  if (data.kind === "follow-up" && !(request.followUpPlan && areValidEdits(data.edits)))
    throw new InvalidMessage("it started an unrequested follow-up run");
  if (data.kind !== "reply") return data;
  const { outcome } = data.reply;
  // If an extra run (a follow-up) fails after the requested run has passed, the reply describes the extra run, which
  // has other edits.
  const isFollowUp = request.followUpPlan && outcome.verdict !== "pass" && areValidEdits(outcome.edits);
  const answered = isFollowUp ? { ...request, edits: outcome.edits } : request;
  if (outcome.token !== tokenOf(answered) || !isSameRun(answered, outcome))
    throw new InvalidMessage(`the reply is not for the run ${tokenOf(request)}`);
  checkReply(answered, data.reply);
  return data;
}

function areValidEdits(edits: string): boolean {
  try {
    checkEdits(edits);
    return true;
  } catch {
    return false;
  }
}

/** Returns undefined if the report is invalid. */
export function parsePositionReport(line: string): PositionReport | undefined {
  return positionReport.safeParse(tryParseJson(line)).data;
}
