/**
 * Words Multi-Paxos's messages, and a new leader's choice of commands, for the report's narrative (its numbered account
 * of a failed run).
 */
import { indexBy } from "../../../base/index-by";
import { counted } from "../../../base/text/counted";
import { listed } from "../../../base/text/shown";
import { brief } from "../../../engine/trace/brief";
import type { EventOf, NodeId } from "../../../engine/trace/event";
import { parseFields } from "../../../engine/trace/json-text";
import { parseReply, parseRequest, type PaxosRequest, type SlotCommand } from "../../../protocols/px/message";
import type { TraceIndex } from "../../trace-index";
import { methodText, type ProtocolPhrases, type ReplyPhrase, type RequestPhrase } from "./phrases";

const COMMAND_MAX = 24;
const SLOTS_MAX = 3;

export const paxosPhrases: ProtocolPhrases = {
  words: { starts: "prepares ballot", wins: "wins ballot", vote: "promise" },
  request: phraseRequest,
  reply: phraseReply,
  choice: describeChoice,
};

/** Returns `slot 3`, `slots 3 to 5`, or `3 slots from 3 to 9` if there are gaps. */
function formatSlots(commands: readonly SlotCommand[]): string {
  const slots = [...new Set(commands.map(({ slot }) => slot))].sort((a, b) => a - b);
  const [first] = slots;
  const last = slots.at(-1)!;
  if (first === last) return `slot ${first}`;
  return `${last - first < slots.length ? "slots" : `${slots.length} slots from`} ${first} to ${last}`;
}

function describeCommand({ command }: SlotCommand): string {
  return command === "null" ? "a no-op" : brief(command, COMMAND_MAX);
}

function describeProposal(each: SlotCommand): string {
  return `${describeCommand(each)} for slot ${each.slot}`;
}

function phraseRequest(send: EventOf<"send">): RequestPhrase {
  const { ballot: term } = parseFields(send.args);
  if (typeof term !== "number") return { text: methodText(send) };
  if (send.method === "Replica.prepare") return { term, text: `prepare for ballot ${term}`, election: "ask" };
  return { term, text: describeContent(parseRequest(send)) ?? `${methodText(send)} request` };
}

function describeContent(parsed: PaxosRequest | undefined): string | undefined {
  if (parsed?.kind === "decide") {
    const { snapshot, decided } = parsed;
    const parts = [
      ...(snapshot > 0 ? [`snapshot up to slot ${snapshot}`] : []),
      ...(decided.length > 0 ? [`${decided.length > 1 ? "decisions" : "decision"} for ${formatSlots(decided)}`] : []),
    ];
    return listed(parts) || undefined;
  }
  if (parsed?.kind !== "accept") return undefined;
  const { proposals, decided } = parsed;
  const decidedSuffix = decided ? ` (decided up to slot ${decided})` : "";
  if (proposals.length === 0) return `heartbeat${decidedSuffix}`;
  return `${proposals.length > 1 ? `proposals for ${formatSlots(proposals)}` : `proposal of ${describeProposal(proposals[0])}`}${decidedSuffix}`;
}

function phraseReply({ reply: json }: EventOf<"answer">, send: EventOf<"send">): ReplyPhrase {
  const { promise, promised } = parseFields(json);
  if (send.method === "Replica.prepare" && promise) return { isSuccess: true };
  const asked = parseRequest(send);
  if (asked === undefined || typeof promised !== "number") return {};
  // A server may safely learn a lower ballot's decisions, so only a prepare or a proposal is refused.
  if (promised > asked.ballot && asked.kind !== "decide") return { isSuccess: false, term: promised };
  // A reply without a promise may be a refusal, or may have other names for its fields.
  if (promised === asked.ballot && asked.kind !== "prepare") return { isSuccess: true };
  return { text: `that it has promised ballot ${promised}` };
}

type Reported = SlotCommand & { ballot: number; by: NodeId };

/** Returns the accepted commands in the promises that had reached a winner, those of the highest ballot first. */
function reportedTo({ server, term, n }: EventOf<"state">, run: TraceIndex): Reported[] {
  const arrived = new Set(run.eventsOf("return", server, 0, n).map(({ call }) => call));
  const promises = run.eventsOf("answer").filter(({ call, n: at }) => {
    const asked = arrived.has(call) && at < n ? parseRequest(run.calls.get(call)!.send) : undefined;
    return asked?.kind === "prepare" && asked.ballot === term;
  });
  return promises
    .flatMap((each) => (parseReply(each.reply)?.promise?.accepted ?? []).map((one) => ({ ...one, by: each.server })))
    .sort((a, b) => b.ballot - a.ballot);
}

/**
 * Describes what a leader proposes as it wins, and what it later proposes for the slots that a promise has reported.
 */
function describeChoice(win: EventOf<"state">, run: TraceIndex): string | undefined {
  const reported = reportedTo(win, run);
  const proposals = run.eventsOf("send", win.server).flatMap((send) => {
    const parsed = parseRequest(send);
    if (parsed?.kind !== "accept" || parsed.ballot !== win.term) return [];
    const isAtOnce = run.turnOf(send) === run.turnOf(win);
    return parsed.proposals.filter(({ slot }) => isAtOnce || reported.some((each) => each.slot === slot));
  });
  const firsts = [...indexBy(proposals.toReversed(), "slot").values()];
  const descriptions = firsts
    .sort((a, b) => a.slot - b.slot)
    .map((proposal) => {
      const best = reported.find(({ slot }) => slot === proposal.slot);
      if (best === undefined) return describeProposal(proposal);
      const what = best.command === proposal.command ? "it" : describeCommand(best);
      return `${describeProposal(proposal)} (${run.name(best.by)} had accepted ${what} with ballot ${best.ballot})`;
    });
  const more =
    descriptions.length > SLOTS_MAX ? [`commands for ${counted(descriptions.length - SLOTS_MAX, "more slot")}`] : [];
  return descriptions.length === 0 ? undefined : `proposes ${listed([...descriptions.slice(0, SLOTS_MAX), ...more])}`;
}
