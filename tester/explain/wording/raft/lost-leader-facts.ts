/** Words the facts about how a leader lost its leadership. */
import { counted } from "../../../base/text/counted";
import type { Trigger } from "../../../engine/trace/turns";
import type { LostLeaderFact, LastHeard } from "../../raft/facts/lost-leaders";
import { type Wording, ms, type Names } from "../wording";

export const LOST_LEADER_FACTS: Wording<LostLeaderFact> = {
  /** S0 stopped leading term 1 after 300 ms, when one of its timers fired, and entered term 2. */
  "steps-down": ({ won, lost, trigger, triggerTerm }, { name }) => {
    const entered = lost.term > won.term ? `, and entered term ${lost.term}` : "";
    return `${name(won.server)} stopped leading term ${won.term} after ${ms(lost.atUs - won.atUs)}, ${describeTrigger(trigger, triggerTerm, { name })}${entered}.`;
  },
  /** S0, leader of term 1, sent 1 message to S1 and then nothing for 400 ms. Then S1 started an election. */
  "gap-before-election": ({ won, lost, sent, gapUs }, { name }) => {
    const follower = name(lost.server);
    const what = sent === 0 ? `nothing to ${follower}` : `${counted(sent, "message")} to ${follower} and then nothing`;
    return `${name(won.server)}, leader of term ${won.term}, sent ${what} for ${ms(gapUs)}. Then ${follower} started an election.`;
  },
  "needless-election": describeElection,
  /** … Its 300 ms timer was set before that message arrived, and was never cleared. S1 had 3 long timers pending. */
  "old-timer": (fact, { name }) => {
    const { delayUs, longTimers } = fact.timer;
    const more = longTimers > 1 ? ` ${name(fact.lost.server)} had ${longTimers} long timers pending.` : "";
    return `${describeElection(fact, { name })} Its ${ms(delayUs)} timer was set before that message arrived, and was never cleared.${more}`;
  },
};

/** S1 started an election 40 ms after it received a message from S0, leader of term 1. */
function describeElection({ won, lost, heard, isRejected }: LostLeaderFact & LastHeard, { name }: Names): string {
  return `${name(lost.server)} started an election ${ms(lost.atUs - heard.atUs)} after it ${isRejected ? "rejected" : "received"} a message from ${name(won.server)}, leader of term ${won.term}.`;
}

function describeTrigger(trigger: Trigger, term: number | undefined, { name }: Names): string {
  if (trigger.kind === "fire") return "when one of its timers fired";
  if (trigger.kind === "resume") return "after a pause";
  if (!("from" in trigger)) return "without receiving a message";
  const part = trigger.kind === "deliver" ? "request" : "reply";
  return `when it received a ${part} from ${name(trigger.from)}${term === undefined ? "" : ` with term ${term}`}`;
}
