/** Words how a program's timers have cost its cluster a leader. */
import { formatSeconds } from "../../engine/trace/event";
import { formatTimeouts } from "../../engine/trace/failover-sample";
import type { TimingMistake, EarlyCandidate } from "../timing";
import { type MistakeWording, ms, type Wording } from "./wording";

export const TIMING_MISTAKES: MistakeWording<TimingMistake> = {
  /** The timeout is shorter than the heartbeats. S1 ran for leader 60 ms after a heartbeat, before the next one. … */
  "before-heartbeat": ({ timeoutUs, areHeartbeatsRare, timers }, { server }) => {
    const cause = areHeartbeatsRare ? "The heartbeats are too rare" : "The timeout is shorter than the heartbeats";
    return `${cause}. ${server} ran for leader ${ms(timeoutUs)} after a heartbeat, before the next one. ${describeTimers(timers)}`;
  },
  /** The timeout is shorter than a round trip of 20 ms, so candidates give up before their votes arrive. … */
  "before-votes": ({ roundTripUs, timers }) =>
    `The timeout is shorter than a round trip of ${ms(roundTripUs)}, so candidates give up before their votes arrive. ${describeTimers(timers)}`,
  /** The timeout is far too short: timers count in milliseconds. S1 ran for leader 1 ms after it started. … */
  racing: ({ timeoutUs, timers }, { server }) =>
    `The timeout is far too short: timers count in milliseconds. ${server} ran for leader ${ms(timeoutUs)} after it started. ${describeTimers(timers)}`,
  /** The votes split 9 times. In term 9, S0 and S1 timed out within 1 ms, and each voted for itself. … */
  "split-votes": ({ splits, rival, own, isSteady, retries, timers }, { server, name }) => {
    const gapUs = Math.max(1_000, Math.abs(own.fire.atUs - rival.fire.atUs));
    const collision = `In term ${own.term}, ${name(rival.server)} and ${server} timed out within ${ms(gapUs)}, and each voted for itself.`;
    const steady = isSteady ? " Each server's timeout is the same every time." : "";
    const again = retries ? ` Candidates ran again after ${formatTimeouts(retries)}.` : "";
    return `The votes split ${splits} times. ${collision}${steady}${again} ${describeTimers(timers)}`;
  },
  /** The timeout is too long. After one split vote, the next round came too late. … */
  "too-long": (mistake) => `The timeout is too long. ${describeLateRound(mistake)} ${describeTimers(mistake.timers)}`,
};

function describeLateRound({ splits, hasCandidates, waitedUs }: TimingMistake & { kind: "too-long" }): string {
  if (splits > 0)
    return `After ${splits === 1 ? "one split vote" : `${splits} split votes`}, the next round came too late.`;
  return hasCandidates
    ? "After a round without a winner, the next came too late."
    : `Nobody ran for leader in ${formatSeconds(waitedUs)}.`;
}

/** Timers seen: timeouts of 50 to 80 ms, and a heartbeat every 100 ms */
function describeTimers(timers: TimingMistake["timers"]): string {
  const heartbeats = timers.heartbeatMs === undefined ? "" : `, and a heartbeat every ${timers.heartbeatMs} ms`;
  return `Timers seen: timeouts of ${formatTimeouts(timers)}${heartbeats}`;
}

export const TIMING_FACTS: Wording<EarlyCandidate> = {
  /**
   * Heartbeats come every 100 ms, so either they don't restart the election timeout, or it can be shorter than that.
   */
  "early-candidate": ({ heartbeatUs }) =>
    `Heartbeats come every ${Math.floor(heartbeatUs / 1_000)} ms, so either they don't restart the election timeout, or it can be shorter than that.`,
};
