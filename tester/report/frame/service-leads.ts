/** Says which action to look for, for each rule, fact and law of the key/value service. */
import type { TraceEvent } from "../../engine/trace/event";
import type { RuleName } from "../../explain/raft/rule";
import type { Violation } from "../../laws/violation";
import { guardOf } from "./decisions";
import { DUPLICATE_TABLE } from "./actions";
import type { Hit, LawLocator, Locator, Search } from "./search";

function duplicateCheck(turn: Search): Hit | undefined {
  return guardOf(turn, turn.here("writes"), DUPLICATE_TABLE) ?? turn.here("checksDuplicate");
}

/**
 * Points to the duplicate check if the server both checks and records requests when it writes, and otherwise to the
 * write.
 */
function executedTwice(search: Search): Hit | undefined {
  const write = search.on(Infinity).latest("writes");
  const turn = search.from(write?.n);
  return (turn.here("recordsRequest") && duplicateCheck(turn)) ?? write;
}

/** Points to the place where a snapshot is read, or should have been. */
function notRestored(search: Search): Hit | undefined {
  if (search.is("repeated")) return search.on(Infinity).from(Infinity).latest("decodesService");
  // If the service did read it, the snapshot may just as well have been written wrongly, or at the wrong moment.
  if (search.here("decodesService") !== undefined) return undefined;
  return search.here(search.event?.kind === "boot" ? "boots" : "receivesSnapshot");
}

/** A reply comes from the code that wakes a request, unless the request's handler decides after it is woken. */
function wrongReply(search: Search): Hit | undefined {
  if (!search.is("on-apply")) return search.latest("starts");
  const start = search.latest("starts");
  return /= await [^]*\bok\b/i.test(search.bodyOf(start)) ? start : search.here("wakes");
}

export const SERVICE_RULE_LEADS: Partial<Record<RuleName, Locator>> = {
  "operation-executed-once": (search) =>
    search.is("bypasses-log") ? search.here("checksDuplicate") : executedTwice(search),
  "answered-when-applied": wrongReply,
  "reads-see-all-writes": (search) => search.here("reads"),
  "operations-mean-what-they-say": (search) => search.on(Infinity).latest("writes"),
  "clerk-tries-on": (search) => search.latest("asks"),
  "snapshot-holds-the-service": notRestored,
};

/** These facts say more than a guessed rule, so they come first. */
export const SERVICE_FACT_LEADS: Record<string, Locator> = {
  "changed-retry": (search) => search.latest("numbers"),
  // A clerk's ID usually comes from a field initializer, which isn't in a function.
  "same-label": (search) => (search.lead.nodes[0] === search.lead.nodes[1] ? search.latest("numbers") : undefined),
  "not-in-snapshot": (search) => search.on(Infinity).latest("encodesService"),
  "write-applied": (search) => search.latest("checksDuplicate"),
  "last-snapshot": (search) => search.latest("takesSnapshot"),
  "largest-field": (search) => search.latest("encodesService"),
};

/** Points to the write if a get saw it twice. A get that is wrong all by itself saw a value that nobody wrote. */
function wrongValue(search: Search, { writeAt = -1, evidence = [] }: Violation): Hit | undefined {
  const seen = search.event?.kind === "ok" ? search.event.value : undefined;
  if (seen === undefined) return undefined;
  const write: TraceEvent | undefined = search.run.events[writeAt];
  if (write?.kind !== "invoke") return evidence.length === 1 ? search.on(Infinity).latest("writes") : undefined;
  return write.value && seen.split(write.value).length > 2 ? executedTwice(search) : undefined;
}

export const SERVICE_LAW_LEADS: Record<string, LawLocator> = {
  linearizable: wrongValue,
  "shows-its-point": (search, { point }) => (point === "compaction" ? search.latest("takesSnapshot") : undefined),
};
