/**
 * Converts faults to text and back. A stored trace has only the text, so its wording is part of the format.
 *
 * A fault event has typed fields too. Storing them would change every hash, and older traces would still need this
 * reader. A trace with an unreadable fault is refused. A new trace format, if one is needed anyway, should store a
 * fault's fields.
 */
import { counted } from "../../base/text/counted";
import { nameOf, type Fault, type FaultEventData, type FaultVerb, type EventData, type NodeId } from "./event";

/**
 * Returns the fault as a trace records it.
 *
 * @param number the fault's number in its run, or 0 for a repair
 */
export function buildFaultEvent(fault: Fault, number: number, servers: number): FaultEventData {
  const names = (nodes: readonly NodeId[]): string => nodes.map((node) => nameOf(node, servers)).join(", ");
  return { kind: "fault", ...withSelfNamed(fault), fault: number, text: describeFault(fault, names) };
}

/** The stored text must keep saying `from S1 to S1`, but the field that readers are shown says `from S1 to itself`. */
function withSelfNamed(fault: Fault): Fault {
  if (!("messages" in fault)) return fault;
  return { ...fault, messages: fault.messages.replace(/ from (\w+) to \1$/, " from $1 to itself") };
}

function describeFault(fault: Fault, names: (nodes: readonly NodeId[]) => string): string {
  switch (fault.verb) {
    case "disconnect":
    case "reconnect":
      return `${fault.verb} ${names(fault.nodes)}`;
    case "cut":
    case "mend":
      return `${fault.verb === "cut" ? "cut" : "restore"} ${names([fault.link[0]])} → ${names([fault.link[1]])}`;
    case "partition":
      return `partition ${fault.sides.map((side) => `{${names(side)}}`).join(" | ")}`;
    case "heal":
      return "heal all links";
    case "network":
      return `the network becomes ${fault.profile}`;
    case "hold":
      return `hold ${fault.messages}`;
    case "release":
      return `${fault.isAbandoned ? "drop" : "release"} ${fault.count} ${fault.messages}`;
    case "echo":
      return `deliver ${counted(fault.count, "old request")} again every ${fault.everyMs} ms`;
  }
}

/** Restores a stored fault's fields from its text. Returns undefined if the text doesn't match the verb. */
export function restoreFaultFields<Stored extends EventData>(stored: Stored, servers: number): Stored | undefined {
  if (stored.kind !== "fault") return stored;
  const fault = parseFault(stored, servers);
  return fault && { ...stored, ...withSelfNamed(fault) };
}

function parseFault({ verb, text }: { verb: FaultVerb; text: string }, servers: number): Fault | undefined {
  const parseNodes = (phrase: string): NodeId[] =>
    [...phrase.matchAll(/\b([SC])([^\s,}]+)/g)].map(([, letter, id]) => Number(id) + (letter === "C" ? servers : 0));
  const read = <Read>(form: RegExp, make: (...parts: string[]) => Read): Read | undefined => {
    const parts = form.exec(text)?.slice(1);
    return parts && make(...parts);
  };
  switch (verb) {
    case "disconnect":
    case "reconnect":
      return { verb, nodes: parseNodes(text) };
    case "cut":
    case "mend": {
      const [from, to] = parseNodes(text);
      return to === undefined ? undefined : { verb, link: [from, to] };
    }
    case "partition":
      return { verb, sides: (text.match(/\{[^{}]*\}/g) ?? []).map(parseNodes) };
    case "heal":
      return { verb };
    case "network":
      return read(/^the network becomes (.*)$/s, (profile) => ({ verb, profile }));
    case "hold":
      return read(/^hold (.*)$/s, (messages) => ({ verb, messages }));
    case "release":
      return read(/^(release|drop) (\d+) (.*)$/s, (word, count, messages) => ({
        verb,
        count: Number(count),
        messages,
        isAbandoned: word === "drop",
      }));
    case "echo":
      return read(/^deliver (\d+) .* every (\S+) ms$/, (count, ms) => ({
        verb,
        count: Number(count),
        everyMs: Number(ms),
      }));
  }
}
