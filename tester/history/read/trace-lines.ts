/**
 * Reads the clients' operations from one of the kit's own traces, as one of the formats that `raftlab check-history`
 * accepts.
 */
import { tryParseJson } from "../../base/text/json";
import * as z from "zod";
import { formatVersionError } from "../../engine/trace/shape";
import { nameOf } from "../../engine/trace/event";
import { quote, type FormatReader, type HistoryEvent, type Sink } from "./event";
import { DEPTH_MAX, TOO_DEEP } from "./limits";
import { textValue } from "./value";

/** An upper bound on the number of events in a run. It keeps event numbers small enough to increment exactly. */
const EVENTS_MAX = 1e12;

const number = z.int().nonnegative().max(EVENTS_MAX);
const stamp = { n: number, atUs: z.number(), server: z.number(), operation: z.number() };
const text = z.string().transform(textValue);
const invoke = z.object({ ...stamp, op: z.string(), key: text, value: text.optional() });
const ok = z.object({ ...stamp, value: text.optional() });
const run = z.object({ servers: z.number() });

function describeInvalidField(kind: string, error: z.ZodError): string {
  const [{ path, message }] = error.issues;
  return `is an \`${kind}\` event with an invalid field "${path.join(".")}": ${message}`;
}

/** Reads the kit's own trace (`raftlab replay --trace`), complete or filtered to `invoke` and `ok` events. */
export class TraceFormat implements FormatReader {
  /**
   * The number of servers, from the `run` event. If the trace has no such event, clerks are named by their node number.
   */
  private servers = 0;

  constructor(private readonly sink: Sink) {}

  take(text: string, line: number): void {
    if (text.trim() === "") return;
    const event = this.parse(text, line);
    if (event === undefined) return;
    if (event.kind === "run") this.run(event, line);
    else if (event.kind === "invoke") this.invoke(event, line);
    else if (event.kind === "ok") this.ok(event, line);
    // An unknown kind with an `operation` field is a misspelled `invoke` or `ok`. Skipping it would leave an operation
    // unchecked.
    else if (event.kind === undefined || "operation" in event)
      this.sink.problem(line, `isn't a trace event: ${quote(text)}`);
  }

  private parse(text: string, line: number): { kind?: unknown } | undefined {
    if (nestsTooDeep(text)) {
      // Only `run`, `invoke` and `ok` events are read, so any other event may nest to any depth.
      if (!/^\{"n":\d+,"atUs":\d+,"kind":"(?!run|invoke|ok)\w/.test(text)) this.sink.problem(line, TOO_DEEP);
      return undefined;
    }
    const event = tryParseJson(text);
    if (typeof event === "object" && event !== null) return event;
    this.sink.problem(line, `isn't a valid JSON object: ${quote(text)}`);
    return undefined;
  }

  private run(event: object, line: number): void {
    const versionError = formatVersionError(event);
    if (versionError !== undefined) return this.sink.problem(line, versionError);
    this.servers = run.safeParse(event).data?.servers ?? 0;
  }

  private invoke(event: object, line: number): void {
    if ("args" in event)
      return this.sink.problem(line, "is an operation of a lab-specific service: check it with raftlab replay");
    const { data, error } = invoke.safeParse(event);
    if (error) return this.sink.problem(line, describeInvalidField("invoke", error));
    const { op: f, ...rest } = data;
    this.push({ line, type: "invoke", f, ...rest });
  }

  private ok(event: object, line: number): void {
    const { data, error } = ok.safeParse(event);
    if (error) return this.sink.problem(line, describeInvalidField("ok", error));
    this.push({ line, type: "ok", ...data });
  }

  private push({ server, n, ...event }: Omit<HistoryEvent, "client"> & { server: number; n: number }): void {
    this.sink.event({ ...event, client: nameOf(server, this.servers), number: n });
  }
}

/** Returns whether brackets nest deeper than {@link DEPTH_MAX}, ignoring those inside JSON strings. */
function nestsTooDeep(text: string): boolean {
  if (text.length <= DEPTH_MAX) return false;
  let depth = 0;
  let isInText = false;
  for (let i = 0; i < text.length && depth <= DEPTH_MAX; i++) {
    const char = text[i];
    if (char === '"') isInText = !isInText;
    else if (isInText) i += char === "\\" ? 1 : 0;
    else if (char === "[" || char === "{") depth++;
    else if (char === "]" || char === "}") depth--;
  }
  return depth > DEPTH_MAX;
}
