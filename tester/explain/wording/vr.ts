/** Words what the diagnosis of Viewstamped Replication finds. */
import { counted } from "../../base/text/counted";
import { listed } from "../../base/text/shown";
import { brief } from "../../engine/trace/brief";
import { formatSeconds } from "../../engine/trace/event";
import type { VrMistake, Participation, VrSymptom } from "../vr/mistakes";
import { SHARED_MISTAKES, type WatchWording } from "./shared-mistakes";
import type { MistakeWording } from "./wording";

const MISTAKES: MistakeWording<VrMistake> = {
  /** S0 sends DoViewChange for view 2 after StartViewChange from 1 other replica, but needs 2 */
  "early-do-view-change": ({ view, others, needed }, { server }) =>
    `${server} sends DoViewChange for view ${view} after StartViewChange from ${counted(others, "other replica")}, but needs ${needed}`,
  /** S0 reports in getState that it is primary of view 5 after DoViewChange from 1 other replica, but needs 2 */
  "too-few-logs": ({ view, others, needed }, { server }) =>
    `${server} reports in getState that it is primary of view ${view} after DoViewChange from ${counted(others, "other replica")}, but needs ${needed}`,
  /** S0 had reported operations up to 7, but sends a log that ends at 5, after a checkpoint */
  "sends-shorter-log": ({ reported, opNumber, followsCheckpoint }, { server }) =>
    `${server} had reported operations up to ${reported}, but sends a log that ends at ${opNumber}${followsCheckpoint ? ", after a checkpoint" : ""}`,
  /** S0 had reported operation 7, but prepares a new operation with op-number 6 */
  "op-number-reused": ({ reported, opNumber, followsCheckpoint }, { server }) =>
    `${server} had reported operation ${reported}, but prepares a new operation with op-number ${opNumber}${followsCheckpoint ? ", after a checkpoint" : ""}`,
  /** S0 sends lastNormalView 2, but that view never had a primary */
  "normal-view-never-started": ({ claimed }, { server }) =>
    `${server} sends lastNormalView ${claimed}, but that view never had a primary`,
  /** S0 sends lastNormalView 0, but has been primary of view 3 */
  "normal-view-too-old": ({ claimed, ledIn }, { server }) =>
    `${server} sends lastNormalView ${claimed}, but has been primary of view ${ledIn}`,
  /** S0 sends its log for view 1 to S2, but the primary of that view is S1 */
  "log-sent-to-backup": ({ view, to, primary }, { server, name }) =>
    `${server} sends its log for view ${view} to ${name(to)}, but the primary of that view is ${name(primary)}`,
  /** S0 asks for view 2, but no primary has answered its Recovery */
  "recovers-without-primary": ({ sent }, { server }) =>
    `${server} ${takesPart(sent)}, but no primary has answered its Recovery`,
  /** S0 sends PrepareOK in view 1, but only S1 in view 1 answered its Recovery */
  "recovers-with-too-few": ({ sent, replies }, { server, name }) => {
    const senders = new Set(replies.map(({ from, view }) => `${name(from)} in view ${view}`));
    return `${server} ${takesPart(sent)}, but only ${listed([...senders])} answered its Recovery`;
  },
  /** S0 asked for view 2 and hasn't heard that it started, but replies with {"view":2} */
  "replies-during-view-change": ({ view, reply }, { server }) =>
    `${server} asked for view ${view} and hasn't heard that it started, but replies with ${brief(reply, 40)}`,
  /** S0 replies to StartView with op-number 7, but the new log ends at 5 */
  "old-log-kept": ({ ownNumber, opNumber }, { server }) =>
    `${server} replies to StartView with op-number ${ownNumber}, but the new log ends at ${opNumber}`,
  /** S0 sends PrepareOK in view 1, but had asked for view 2 before it crashed */
  "asked-view-forgotten": ({ view, laterView }, { server }) =>
    `${server} sends PrepareOK in view ${view}, but had asked for view ${laterView} before it crashed`,
  /** S0 sends PrepareOK in view 1, but has already asked for view 2 */
  "asked-view-ignored": ({ view, laterView }, { server }) =>
    `${server} sends PrepareOK in view ${view}, but has already asked for view ${laterView}`,
  /** S0 sends PrepareOK in view 1, but getState says that it is in view 2 */
  "current-view-ignored": ({ view, laterView }, { server }) =>
    `${server} sends PrepareOK in view ${view}, but getState says that it is in view ${laterView}`,
  /** S0 executes operation 3, but has received no commit-number above 2 */
  "commit-unheard": ({ index, committed }, { server }) =>
    `${server} executes operation ${index}, but has received no commit-number above ${committed}`,
  /** S0 executes operation 3 after PrepareOK from 1 backup in view 0, but needs 2 */
  "too-few-backups": ({ index, view, backups, needed }, { server }) =>
    `${server} executes operation ${index} after PrepareOK from ${counted(backups, "backup")} in view ${view}, but needs ${needed}`,
  /** S0 reports in getState that it is primary of view 1, but that view's primary is S1 */
  "primary-out-of-turn": ({ view, primary }, { server, name }) =>
    `${server} reports in getState that it is primary of view ${view}, but that view's primary is ${name(primary)}`,
  /**
   * S0 starts view 3 with a log that ends at 7. Its own log is from view 2, and only logs from earlier views were that
   * long
   */
  "own-log-ignored": ({ view, opNumber, normalIn }, { server }) =>
    `${server} starts view ${view} with a log that ends at ${opNumber}. Its own log is from view ${normalIn}, and only logs from earlier views were that long`,
  /** S0 starts view 3 with a log that ends at 5, but had received a log from view 2 that ends at 7 */
  "better-log-ignored": ({ view, opNumber, best }, { server }) =>
    `${server} starts view ${view} with a log that ends at ${opNumber}, but had received a log from view ${best.lastNormalView} that ends at ${best.opNumber}`,
  /** S0 starts view 3 by executing operation 7, but has never executed operation 5, which it was told is committed */
  "operations-skipped": ({ view, index, applied }, { server }) =>
    `${server} starts view ${view} by executing operation ${index}, but has never executed operation ${applied + 1}, which it was told is committed`,
  /** S0 received commit-number 4 for view 3, and executes operation 5 after operation 7 */
  "operations-repeated": ({ view, index, applied }, { server }) =>
    `${server} received commit-number ${index - 1} for view ${view}, and executes operation ${index} after operation ${applied}`,
  /** S0 executes a command as operation 2, but start gave it op-number 6, and a checkpoint ends at 5 */
  "executed-too-early": ({ index, opNumber, followsCheckpoint }, { server }) =>
    `${server} executes a command as operation ${index}, but start gave it op-number ${opNumber}${followsCheckpoint ? `, and a checkpoint ends at ${opNumber - 1}` : ""}`,
};

const SYMPTOMS: MistakeWording<VrSymptom> = {
  /** S0 restarts but never asks for the log */
  "never-asks-for-log": (_, { server }) => `${server} restarts but never asks for the log`,
  /** S0 restarts but sends no request after 2.000 s */
  "stops-asking": ({ last }, { server }) => `${server} restarts but sends no request after ${formatSeconds(last.atUs)}`,
  /** S0 restarts and keeps sending requests, but never executes anything */
  "keeps-asking": ({ hasExecuted }, { server }) =>
    `${server} restarts and keeps sending requests${hasExecuted ? "" : ", but never executes anything"}`,
  /** S0 restarts, is now in view 3, and keeps sending requests, although the others reply from view 1 */
  "asks-from-later-view": ({ view, othersView }, { server }) =>
    `${server} restarts, is now in view ${view}, and keeps sending requests, although the others reply from view ${othersView}`,
  /** S0 stays in view 1 from this point on */
  "stays-in-view": ({ view }, { server }) => `${server} stays in view ${view} from this point on`,
  /** S0 sends operation 3 for the last time, and never executes it */
  "prepare-abandoned": ({ index }, { server }) =>
    `${server} sends operation ${index} for the last time, and never executes it`,
  /** S0 reports operations only up to 2, but S1 has them up to 5 */
  "log-behind": ({ ownNumber, primary, opNumber }, { server, name }) =>
    `${server} reports operations only up to ${ownNumber}, but ${name(primary)} has them up to ${opNumber}`,
  /** S0 has operation 3, which S1 has committed, but doesn't execute it */
  "commit-ignored": ({ index, primary }, { server, name }) =>
    `${server} has operation ${index}, which ${name(primary)} has committed, but doesn't execute it`,
  /** S1 executes operation 3, but no message with its command reaches S0 after its restart */
  "operation-never-arrives": ({ executed, hasRestarted }, { server, name }) =>
    `${name(executed.server)} executes operation ${executed.index}, but no message with its command reaches ${server}${hasRestarted ? " after its restart" : ""}`,
};

export const VR_WORDING: WatchWording<VrMistake | VrSymptom> = {
  mistakes: { ...SHARED_MISTAKES, ...MISTAKES, ...SYMPTOMS },
  unreadable: "The tester can't read some messages, because their names differ from those in starter/vr.",
  /** primary of view 3; executed operations up to 7 */
  standing({ change, applied }) {
    if (change?.kind === "crash") return { text: "down" };
    const { term = 0, isLeader = false } = change?.kind === "state" ? change : {};
    return {
      text: `${isLeader ? "primary of" : "in"} view ${term}`,
      background: `executed operations up to ${applied}`,
    };
  },
};

function takesPart({ message, view }: Participation): string {
  return message === "view-change" ? `asks for view ${view}` : `sends PrepareOK in view ${view}`;
}
