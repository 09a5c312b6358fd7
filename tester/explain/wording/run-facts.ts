/** Words the facts that need no knowledge of a protocol: about a run that was stopped, and about its last messages. */
import { counted } from "../../base/text/counted";
import { listed } from "../../base/text/shown";
import { brief } from "../../engine/trace/brief";
import { methodName, formatSeconds } from "../../engine/trace/event";
import type { Fact } from "../diagnosis";
import type { MessageFact } from "../message-facts";
import type { StopFact } from "../stop-facts";
import { type Wording, toFact, type Names } from "./wording";

const STOP_FACTS: Wording<StopFact> = {
  /** Right before the error, S0's requestVote call to S1 failed, so there was no reply. */
  "failed-call": ({ send }, { name }) =>
    `Right before the error, ${name(send.server)}'s ${methodName(send.method)} call to ${name(send.to)} failed, so there was no reply.`,
  /** S0's largest request, appendEntries, had 90000 characters. */
  "largest-request": ({ send }, { name }) =>
    `${name(send.server)}'s largest request, ${methodName(send.method)}, had ${send.args.length} characters.`,
  /** S0 saved 900 times, most recently 90000 bytes. */
  "last-save": ({ save, saves }, { name }) =>
    `${name(save.server)} saved ${counted(saves, "time")}, most recently ${save.sizeBytes} bytes.`,
  /** S0 has 29 pending timers, set for 300 to 600 ms. */
  "pending-timers": ({ timers }, { name }) => {
    const delays = [...new Set(timers.map(({ delayUs }) => Math.round(delayUs / 1_000)))].sort((a, b) => a - b);
    const range = delays.length === 1 ? `${delays[0]}` : `${delays[0]} to ${delays.at(-1)}`;
    return `${name(timers[0].server)} has ${timers.length} pending timers, set for ${range} ms.`;
  },
};

export function wordStopFact(found: StopFact, names: Names): Fact {
  const isSize = found.kind === "largest-request" || found.kind === "last-save";
  return { ...toFact(STOP_FACTS, found, names), kind: isSize ? "sizes" : found.kind };
}

export const MESSAGE_FACTS: Wording<MessageFact> = {
  /** In the last 2 s, the servers sent 2 prepare messages and 1 commit message. */
  "recent-calls": ({ counts }) => {
    const messages = counts.map(({ method, count }) => counted(count, `${methodName(method)} message`));
    return `In the last 2 s, the servers sent ${listed(messages) || "nothing"}.`;
  },
  /** S2 replied to prepare {"view":0} with {"view":1}. */
  "last-answer": ({ send, answer }, { name }) =>
    `${name(send.to)} replied to ${methodName(send.method)} ${brief(send.args, 60)} with ${brief(answer.reply, 40)}.`,
  /** S1 stopped following S0 at 1.000 s. It had last heard from S0 at 0.950 s. */
  "last-heard": ({ leader, termChange, heard }, { name }) => {
    const stopped = `${name(termChange.server)} stopped following ${name(leader)} at ${formatSeconds(termChange.atUs)}.`;
    if (heard === undefined) return `${stopped} It had received no request from ${name(leader)}.`;
    return `${stopped} It had last heard from ${name(leader)} at ${formatSeconds(heard.atUs)}.`;
  },
};
