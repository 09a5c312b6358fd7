/** Makes a law from a lab's handlers for the events of a run. */
import { UsageError } from "../base/usage-error";
import { nameOf, type EventOf, type Group, type NodeId, type TraceEvent } from "../engine/trace/event";
import { groupsIn } from "../engine/trace/groups";
import { EVENT_KINDS } from "../engine/trace/shape";
import type { Finding, Law } from "../laws/law";
import {
  checkDefinition,
  checkFields,
  checkNames,
  checkValue,
  FLAG,
  FUNCTION,
  isObject,
  listOf,
  OBJECT,
  optional,
  TEXT,
  TITLE,
} from "./definition";

/** What a failure says about a law, beside its title. */
export interface LawData {
  /** Where the law is written down: `Raft §5.2`. */
  source?: string;
  /** One likely cause, which a failure shows after "Often:". */
  often?: string;
  /** Set it to false if the law asks for progress or economy. Breaking any other law caps the points of the lab part. */
  isSafety?: boolean;
}

/** The run that a law watches. All laws of a run get the same object, so they can share a memory under it. */
export interface LawContext {
  /** The number of servers. Servers are numbered from 0, and clerks come after them. */
  servers: number;
  /** Returns the name that students see: `S0` for a server, `C0` for a clerk. */
  nameOf: (node: NodeId) => string;
  /** Its groups of servers. There are none if all servers form one cluster of replicas. */
  groups: readonly Group[];
  /**
   * The submission is in a language whose students design the service's messages. A law about messages must then stay silent
   * where it can't read them.
   */
  hasOwnMessages?: true | undefined;
}

/** What a law reports about the event that breaks it. */
export interface LawFinding {
  /** One sentence that says who did what. */
  what: string;
  /** The servers involved. By default it is the server of the event. */
  servers?: readonly NodeId[];
  /** What a correct program would have done. */
  expected?: string;
  /** What this program did instead. */
  got?: string;
  /** What the clients did that led to it, a line each. */
  evidence?: readonly string[];
  /** For each line of `evidence`, the number of its event. A timeline then plays these lines as its story. */
  evidenceAt?: readonly number[];
  /** A likely cause of this finding, in place of the law's own. */
  often?: string;
}

/** A function for each kind of event that a law looks at. It returns a finding or a sentence if the law is broken. */
export type LawHandlers = {
  [Kind in Exclude<TraceEvent["kind"], "run">]?: (event: EventOf<Kind>) => LawFinding | string | undefined;
};

const DATA = { source: optional(TEXT), often: optional(TEXT), isSafety: optional(FLAG) };

const isCount = (value: unknown): boolean => Number.isSafeInteger(value) && (value as number) >= 0;

const FINDING = {
  what: TEXT,
  servers: optional(listOf("server numbers", isCount)),
  expected: optional(TEXT),
  got: optional(TEXT),
  evidence: optional(listOf("lines", TEXT.fits)),
  evidenceAt: optional(listOf("numbers of events", isCount)),
  often: optional(TEXT),
};

/**
 * Defines a law: something that holds at every event of every run of a correct program. A run fails at the first event
 * that breaks it. Its name in JSON reports is the name of its file in `laws/`, or else is made from the title.
 * @param title the law in a few words: `Nobody leads term 0`
 * @param watch is called once for each run, so the law's memory belongs in its local variables
 */
export function law(title: string, data: LawData, watch: (run: LawContext) => LawHandlers): Law {
  checkValue("a law", "the title", title, TITLE);
  const owner = `the law "${title}"`;
  checkDefinition(owner, data, DATA);
  checkValue(owner, "the third argument", watch, FUNCTION);
  const handlersFor = (run: LawContext): LawHandlers => checked(owner, watch(run));
  // A misspelled kind of event shows when the course is loaded, and not in a student's run.
  handlersFor(contextOf(3, []));
  const { source = "", often = "", isSafety } = data;
  const fold: Law["fold"] = (run) => {
    if (!contexts.has(run))
      contexts.set(run, { ...contextOf(run.servers, groupsIn(run)), hasOwnMessages: run.facts.hasOwnMessages });
    const handlers = handlersFor(contexts.get(run)!);
    return (event) => look(owner, handlers, event);
  };
  return { name: nameFrom(title), title, source, often, isSafety, fold };
}

const contexts = new WeakMap<EventOf<"run">, LawContext>();

function contextOf(servers: number, groups: readonly Group[]): LawContext {
  return { servers, nameOf: (node) => nameOf(node, servers), groups };
}

/** Tells a law from anything else that a course's file may export. */
export function isLaw(value: unknown): value is Law {
  return isObject(value) && typeof value.title === "string" && typeof value.fold === "function";
}

function nameFrom(title: string): string {
  return (title.toLowerCase().match(/[a-z0-9]+/g) ?? ["law"]).join("-");
}

function checked(owner: string, handlers: LawHandlers): LawHandlers {
  checkValue(owner, "the result of the third argument", handlers, OBJECT);
  const kinds = EVENT_KINDS.filter((kind) => kind !== "run");
  checkNames(owner, "kind of event", handlers, kinds);
  for (const [kind, handler] of Object.entries(handlers)) checkValue(owner, kind, handler, FUNCTION);
  return handlers;
}

/** A law that throws is the course's mistake, so the run gets no verdict. */
function look(owner: string, handlers: LawHandlers, event: TraceEvent): Finding | undefined {
  const handler = (handlers as Record<string, ((event: TraceEvent) => unknown) | undefined>)[event.kind];
  if (handler === undefined) return undefined;
  let said: unknown;
  try {
    said = handler.call(handlers, event);
  } catch (cause) {
    throw new UsageError(`In ${owner}, ${event.kind} threw at event ${event.n}: ${String(cause)}`, { cause });
  }
  if (said === undefined) return undefined;
  const found = typeof said === "string" ? { what: said } : said;
  checkValue(owner, `the result of ${event.kind}`, found, { ...OBJECT, wanted: "a sentence, a finding or undefined" });
  checkFields(`a finding of ${owner}`, found, FINDING);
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
