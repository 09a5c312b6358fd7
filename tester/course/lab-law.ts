/**
 * Builds a law, an invariant that is checked against every event of a run, from the event handlers that a lab's author
 * writes.
 */
import { getOrInsert } from "../base/get-or-insert";
import { isUsageError, UsageError } from "../base/usage-error";
import { nameOf, type Group, type EventData, type NodeId } from "../engine/trace/event";
import { groupsIn } from "../engine/trace/groups";
import { EVENT_KINDS } from "../engine/trace/shape";
import { CHECK_KINDS, type CheckKind, type Law, type ViolationDetails } from "../laws/law";
import {
  checkDefinition,
  checkFields,
  checkNames,
  checkValue,
  FLAG,
  FUNCTION,
  isObject,
  listField,
  NAME,
  OBJECT,
  oneOf,
  optional,
  TEXT,
  TITLE,
  isWholeNumber,
} from "./definition";
import type { EventOf, TraceEvent } from "./public-events";

/** The settings of a law, in addition to its title. */
export interface LawData {
  /**
   * The law's name in JSON reports and stored grades. By default it is derived from the title, so set it before you
   * change the title. It doesn't apply to a law in `laws/`, which is always named after its file.
   */
  id?: string;
  /** The law's source, such as `Raft §5.2`. */
  source?: string;
  /** One likely cause, which a failure shows after "Often:". */
  often?: string;
  /**
   * Set this to false for a law about progress or efficiency. Violating any other law costs the lab part more than the
   * test's points.
   */
  isSafety?: boolean;
  /**
   * What a violation proves. The default, `"wrong result"`, costs points at once. Use `"other"` for an inference, a
   * count or a size, and `"deadline"` for a law that describes a demand that timed out. In an audit or a walk, these
   * two cost points only if harm follows, or if they keep happening.
   */
  kind?: CheckKind;
}

/** The run that a law checks. All laws of a run get the same object, so they can use it as a key for shared state. */
export interface LawContext {
  /** The number of servers. Servers are numbered from 0, and clerks come after them. */
  servers: number;
  /** Returns the name that students see: `S0` for a server, `C0` for a clerk. */
  nameOf: (node: NodeId) => string;
  /** The run's groups of servers. It is empty if all servers form one cluster. */
  groups: readonly Group[];
  /**
   * Set if the submission's language lets students design the service's messages. A law that reads messages must then
   * ignore those that it can't parse.
   */
  hasOwnMessages?: true | undefined;
}

/** The details that a law reports about the event that violates it. */
export interface LawFinding {
  /** One sentence that says who did what. */
  what: string;
  /** The servers involved. Defaults to the event's server. */
  servers?: readonly NodeId[];
  /** The behavior of a correct program. */
  expected?: string;
  /** The behavior of this program. */
  got?: string;
  /** The client operations that led to the violation, one per line. */
  evidence?: readonly string[];
  /** The event number for each line of `evidence`. The timeline page plays these events in order. */
  evidenceAt?: readonly number[];
  /** A likely cause of this finding. It overrides the law's own `often`. */
  often?: string;
}

/**
 * A handler for each kind of event that the law checks. A handler returns a finding or a sentence if the law is
 * violated.
 */
export type LawHandlers<Event = TraceEvent> = {
  [Kind in Exclude<TraceEvent["kind"], "run">]?: (
    event: Extract<Event, { kind: Kind }>,
  ) => LawFinding | string | undefined;
};

/** The handlers as a run calls them: every fault has its details. */
export type RunHandlers = LawHandlers<{ n: number; atUs: number } & EventData>;

const DATA_FIELDS = {
  id: optional(NAME),
  source: optional(TEXT),
  often: optional(TEXT),
  isSafety: optional(FLAG),
  kind: optional(oneOf(CHECK_KINDS)),
};

const FINDING_FIELDS = {
  what: TEXT,
  servers: optional(listField("server numbers", isWholeNumber)),
  expected: optional(TEXT),
  got: optional(TEXT),
  evidence: optional(listField("lines", TEXT.fits)),
  evidenceAt: optional(listField("event numbers", isWholeNumber)),
  often: optional(TEXT),
};

/**
 * Defines a law: a property that holds at every event of every run of a correct program. A run fails at the first event
 * that violates it.
 *
 * @param title a short statement of the law: `Nobody leads term 0`
 * @param watch is called once for each run, so keep the law's state in its local variables
 */
export function law(title: string, data: LawData, watch: (run: LawContext) => RunHandlers): Law & { often: string } {
  checkValue("a law", "the title", title, TITLE);
  const owner = `the law "${title}"`;
  checkDefinition(owner, data, DATA_FIELDS);
  checkValue(owner, "the third argument", watch, FUNCTION);
  checkHandlersAtLoad(owner, watch);
  const { id = nameFrom(title), source = "", often = "", isSafety, kind } = data;
  const fold: Law["fold"] = (run) => {
    const context = getOrInsert(contexts, run, () => ({
      ...contextOf(run.servers, groupsIn(run)),
      hasOwnMessages: run.facts.hasOwnMessages,
    }));
    const handlers = checkHandlers(owner, watch(context));
    // After a stall (the tester's delay of one thread), a server may act late, and its reported state may be outdated.
    // So a law about progress, or one that reads `state` events, stops checking at the first stall.
    const endsAtStall = isSafety === false || handlers.state !== undefined;
    let hasEnded = false;
    return (event) => {
      hasEnded ||= endsAtStall && event.kind === "stall";
      return hasEnded ? undefined : callHandler(owner, handlers, event);
    };
  };
  return { name: id, title, source, often, isSafety, kind, fold };
}

/** Validates the handlers, so that a misspelled event kind fails when the course loads, not in a student's run. */
function checkHandlersAtLoad(owner: string, watch: (run: LawContext) => RunHandlers): void {
  let handlers: RunHandlers;
  try {
    handlers = watch(contextOf(3, []));
  } catch {
    // The law's file isn't known yet. A run in which the callback throws reports the error with the file.
    return;
  }
  checkHandlers(owner, handlers);
}

/**
 * Returns the law with its errors caught. An error ends the run without a verdict. If it escaped, it could reach the
 * scenario that caused the event, and be mistaken for an error of that scenario, of the submission or of the kit.
 *
 * @param file the course's file that defines or lists the law
 */
export function guardLaw(law: Law, file: string): Law {
  const toUnknownVerdict = (error: unknown): ViolationDetails => {
    const detail = isUsageError(error) ? error.message : `The law "${law.title}" threw ${String(error)}`;
    const unknown = `The error is in a law of the course (${file}), not in the submission. ${detail.slice(0, ERROR_CHARS_MAX)}`;
    return { servers: [], what: unknown, expected: "", got: "", unknown };
  };
  const fold: Law["fold"] = (...given) => {
    let check: ReturnType<Law["fold"]>;
    try {
      check = law.fold(...given);
    } catch (error) {
      return () => toUnknownVerdict(error);
    }
    return (event) => {
      try {
        return check(event);
      } catch (error) {
        return toUnknownVerdict(error);
      }
    };
  };
  return { ...law, fold };
}

const ERROR_CHARS_MAX = 500;

/**
 * Rejects the result of an async function. Its exception would otherwise end the process, as if the submission had
 * crashed.
 */
function checkNotAsync(owner: string, which: string, result: unknown): void {
  if (!(result instanceof Promise)) return;
  result.catch(() => undefined);
  throw new UsageError(`In ${owner}, ${which} must not be async.`);
}

const contexts = new WeakMap<EventOf<"run">, LawContext>();

function contextOf(servers: number, groups: readonly Group[]): LawContext {
  return { servers, nameOf: (node) => nameOf(node, servers), groups };
}

export function isLaw(value: unknown): value is Law {
  return isObject(value) && typeof value.title === "string" && typeof value.fold === "function";
}

function nameFrom(title: string): string {
  return (title.toLowerCase().match(/[a-z0-9]+/g) ?? ["law"]).join("-");
}

function checkHandlers(owner: string, handlers: RunHandlers): RunHandlers {
  checkNotAsync(owner, "the callback", handlers);
  checkValue(owner, "the callback's return value", handlers, { ...OBJECT, wanted: "an object of event handlers" });
  const kinds = EVENT_KINDS.filter((kind) => kind !== "run");
  checkNames(owner, "kind of event", handlers, kinds);
  for (const [kind, handler] of Object.entries(handlers)) checkValue(owner, kind, handler, FUNCTION);
  return handlers;
}

/**
 * Calls the handler for an event. An exception is a bug in the course, not in the student's code, so the run gets no
 * verdict.
 */
function callHandler(owner: string, handlers: RunHandlers, event: TraceEvent): ViolationDetails | undefined {
  const handler = (handlers as Record<string, ((event: TraceEvent) => unknown) | undefined>)[event.kind];
  if (handler === undefined) return undefined;
  let returned: unknown;
  try {
    returned = handler.call(handlers, event);
  } catch (cause) {
    throw new UsageError(`In ${owner}, the ${event.kind} handler threw ${String(cause)}`, {
      cause,
    });
  }
  if (returned === undefined) return undefined;
  checkNotAsync(owner, `the ${event.kind} handler`, returned);
  const found = typeof returned === "string" ? { what: returned } : returned;
  checkValue(owner, `the ${event.kind} handler's return value`, found, {
    ...OBJECT,
    wanted: "a sentence, a finding or undefined",
  });
  checkFields(`a finding of ${owner}`, found, FINDING_FIELDS);
  const { what, servers = "server" in event ? [event.server] : [], expected = "", got = "" } = found as LawFinding;
  const { evidence, evidenceAt, often } = found as LawFinding;
  return {
    what,
    servers: [...servers],
    expected,
    got,
    ...(evidence && { evidence: [...evidence] }),
    ...(evidenceAt && { evidenceAt: [...evidenceAt] }),
    ...(often !== undefined && { often }),
  };
}
