/**
 * Defines how the timeline page draws a Multi-Paxos run. It uses ballots and slots, and labels messages by their
 * content.
 */
import { parseFields } from "../../engine/trace/json-text";
import { methodName } from "../../engine/trace/event";
import { formatKnown, plainLabel, type Gist, type MessageToLabel, type Picture } from "../picture";
import { BLANK_STATE } from "../server-state";
import { Servers } from "../server-tracker";
import { numbers } from "../../protocols/px/numbers";

export const picture: Picture = {
  numbers,
  logWords: { snapshot: "snapshot", committed: "decided" },
  servers: (count) => new Servers(count, BLANK_STATE),
  factsOf: ({ role, term, lastApplied }) => [
    { name: "role", text: formatKnown(role, (value) => (value === "leader" ? "leader" : "acceptor")) },
    { name: "ballot", text: formatKnown(term) },
    { name: "applied", text: formatKnown(lastApplied) },
  ],
  labelOf,
  gistOf,
};

function gistOf({ method, part, json }: MessageToLabel): Gist | undefined {
  const { promised, promise, proposals } = parseFields(json);
  if (part === "request" && Array.isArray(proposals)) return proposals.length === 0 ? "heartbeat" : "entries";
  if (part === "request" || method !== "Replica.prepare" || typeof promised !== "number") return undefined;
  return promise === undefined ? "no" : "yes";
}

/** Returns a label such as `prepare b7`, `promises b7` or `accept b7 +2`. */
function labelOf(message: MessageToLabel): string {
  const { method, part, json } = message;
  const { ballot, promised, promise, proposals } = parseFields(json);
  if (!method.startsWith("Replica.")) return plainLabel(message);
  if (part === "reply") {
    if (typeof promised !== "number") return plainLabel(message);
    if (method !== "Replica.prepare") return `promised b${promised}`;
    return promise === undefined ? `refuses: b${promised}` : `promises b${promised}`;
  }
  if (typeof ballot !== "number") return plainLabel(message);
  if (!Array.isArray(proposals)) return `${methodName(method)} b${ballot}`;
  return proposals.length === 0 ? `heartbeat b${ballot}` : `accept b${ballot} +${proposals.length}`;
}
