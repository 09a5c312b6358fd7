/** Words what the diagnosis of Multi-Paxos finds. */
import { counted } from "../../base/text/counted";
import { listed } from "../../base/text/shown";
import type { EventOf } from "../../engine/trace/event";
import type { PaxosMistake, PaxosSymptom, Proposed } from "../px/mistakes";
import { SHARED_MISTAKES, type WatchWording } from "./shared-mistakes";
import { type MistakeWording, IN_LAST_2_S, type Names } from "./wording";

const MISTAKES: MistakeWording<PaxosMistake> = {
  /** S0 proposes "b" for slot 1 with ballot 3, but it had already proposed "a" */
  "second-proposal": ({ proposed, first, proposer }, { server, name }) =>
    `${server} ${proposes(proposed)}, but ${proposer === undefined ? "it" : name(proposer)} had already proposed ${first}`,
  /**
   * S0 proposes "b" for slot 1 with ballot 5, but the newest command that the promises reported for that slot is "a"
   */
  "promises-ignored": ({ proposed, newest }, { server }) =>
    `${server} ${proposes(proposed)}, but the newest command that the promises reported for that slot is ${newest}`,
  /** S0 proposes "b" for slot 1 with ballot 5, but it had accepted "a" for that slot with ballot 3 before it crashed */
  "own-acceptance-ignored": ({ proposed, own, isForgotten }, { server }) =>
    `${server} ${proposes(proposed)}, but it had ${own.verb} ${own.command} for that slot with ballot ${own.ballot}${isForgotten ? " before it crashed" : ""}`,
  /** S0, which has promised ballot 5, promises ballot 3 to S1 */
  "lower-ballot-promised": ({ ballot, promised, candidate }, { server, name }) =>
    `${server}, which has promised ballot ${promised}, promises ballot ${ballot} to ${name(candidate)}`,
  /** S0 and S1 both run for leader with ballot 3, and S2 promises it to both */
  "shared-ballot": ({ ballot, rival, acceptor }, { server, name }) =>
    `${server} and ${name(rival)} both run for leader with ballot ${ballot}, and ${name(acceptor)} promises it to both`,
  /** S0 promises ballot 5 to S2, but doesn't report that it has accepted "a" for slot 1 with ballot 3 */
  "acceptance-omitted": ({ ballot, candidate, omitted }, { server, name }) =>
    `${server} promises ballot ${ballot} to ${name(candidate)}, but doesn't report that it has ${omitted.verb} ${omitted.command} for slot ${omitted.slot} with ballot ${omitted.ballot}`,
  /** S0, which has promised ballot 5, replies to a proposal with ballot 3, and its reply says promised: 3 */
  "lower-ballot-accepted": ({ ballot, promised, replied }, { server }) =>
    `${server}, which has promised ballot ${promised}, replies to a proposal with ballot ${ballot}, and its reply says promised: ${replied}`,
  /** S0 applies slot 1, but no server has told it that the slot is decided */
  "decision-unheard": ({ slot }, { server }) =>
    `${server} applies slot ${slot}, but no server has told it that the slot is decided`,
  /** S0 applies slot 1 after 1 other server accepted it with ballot 3, but a majority needs 2 other servers */
  "too-few-acceptances": ({ slot, ballot, others, needed }, { server }) =>
    `${server} applies slot ${slot} after ${counted(others, "other server")} accepted it with ballot ${ballot}, but a majority needs ${counted(needed, "other server")}`,
  /** S0 applies the command from slot 6 at slot 2, and a snapshot ends at slot 5 */
  "applied-too-early": ({ slot, proposedSlot, followsSnapshot }, { server }) =>
    `${server} applies the command from slot ${proposedSlot} at slot ${slot}${followsSnapshot ? `, and a snapshot ends at slot ${proposedSlot - 1}` : ""}`,
  /** S0 applies "a" at slot 1, but no leader has seen a majority accept that command */
  "applied-without-majority": ({ slot, command }, { server }) =>
    `${server} applies ${command} at slot ${slot}, but no leader has seen a majority accept that command`,
  /** S0 reports in getState that it leads with ballot 3, but 1 other server has promised that ballot */
  "too-few-promises": ({ ballot, promises }, { server }) =>
    `${server} reports in getState that it leads with ballot ${ballot}, but ${counted(promises, "other server has", "other servers have")} promised that ballot`,
  /** S0 reports in getState that it leads with ballot 6, but its last Prepare had ballot 3 */
  "leads-with-other-ballot": ({ ballot, prepared }, { server }) =>
    `${server} reports in getState that it leads with ballot ${ballot}, but its last Prepare had ballot ${prepared}`,
};

const SYMPTOMS: MistakeWording<PaxosSymptom> = {
  "nobody-runs": () => `no request from a current leader has arrived ${IN_LAST_2_S}, and no server has run for leader`,
  /** S0 and S1 have run for leader 9 times in the last 2 s, and none of them is the leader now */
  duel: ({ candidates, ballots }, { name }) =>
    `${listed(candidates.map(name))} have run for leader ${ballots} times ${IN_LAST_2_S}, and none of them is the leader now`,
  /** S0, which has promised ballot 5, now receives only requests with ballot 3 or lower, but doesn't run for leader */
  "follows-old-ballot": ({ ballot, promised }, { server }) =>
    `${server}, which has promised ballot ${promised}, now receives only requests with ballot ${ballot} or lower, but doesn't run for leader`,
  /** S0 leads with ballot 3, but was told that an acceptor has promised ballot 5 */
  preempted: ({ leader, promised }, names) =>
    `${leads(leader, names)}, but was told that an acceptor has promised ballot ${promised}`,
  /** S0 leads with ballot 3, but hasn't applied its proposal for slot 2 */
  "proposal-abandoned": ({ leader, slot }, names) =>
    `${leads(leader, names)}, but hasn't applied its proposal for slot ${slot}`,
  /** S0 leads with ballot 3, but has proposed nothing for slot 2 */
  "slot-skipped": ({ leader, slot }, names) => `${leads(leader, names)}, but has proposed nothing for slot ${slot}`,
  /** S0 leads with ballot 3 and has applied everything it proposed, but other servers have not */
  "others-behind": ({ leader }, names) =>
    `${leads(leader, names)} and has applied everything it proposed, but other servers have not`,
};

export const PAXOS_WORDING: WatchWording<PaxosMistake | PaxosSymptom> = {
  mistakes: { ...SHARED_MISTAKES, ...MISTAKES, ...SYMPTOMS },
  unreadable: "The tester can't read some messages, because their fields differ from those in starter/px.",
  /** has promised ballot 3; applied up to slot 7 */
  standing({ change, applied }) {
    const background = `applied up to slot ${applied}`;
    if (change?.kind === "crash") return { text: "down" };
    if (change?.kind !== "state") return { text: change ? "has reported no ballot" : "never booted", background };
    return { text: `${change.isLeader ? "leads with" : "has promised"} ballot ${change.term}`, background };
  },
};

function proposes({ command, slot, ballot }: Proposed): string {
  return `proposes ${command} for slot ${slot} with ballot ${ballot}`;
}

function leads({ server, term }: EventOf<"state">, { name }: Names): string {
  return `${name(server)} leads with ballot ${term}`;
}
