/**
 * The pairs: messages of every kind arrive late or again (`stale-…`), or are lost (`lost-…`), after a change of their
 * receiver.
 */
import { reelect } from "../leaders/second-reign";
import type { Story } from "../story";
import { compaction, deposal, growth, installation, overtaking, restart, type ClusterChange } from "./changes";
import * as has from "./goals";
import { lateAfter, lostAcross, lostSince, repeatedAfter } from "./goals";
import { lostAfter } from "./lost-and-repeated";
import { secondCampaign } from "./second-campaign";
import { staleAfter } from "./stale";

type StoryDetails = Omit<Story, "name" | "summary" | "play">;

function stale(name: string, occasion: string, change: ClusterChange, details: StoryDetails): Story {
  const summary = `delivered old messages after ${occasion}`;
  return { name: `stale-${name}`, summary, family: "old messages", play: staleAfter(change), ...details };
}

function lost(name: string, occasion: string, change: ClusterChange, details: StoryDetails): Story {
  const summary = `lost messages after ${occasion}`;
  return { name: `lost-${name}`, summary, family: "lost messages", play: lostAfter(change), ...details };
}

export const pairs: Story[] = [
  stale("growth", "further commands", growth, {
    goals: [repeatedAfter(has.applied), lateAfter(has.applied)],
    audits: { log: [["loss"], ["silence"]] },
  }),
  stale("compaction", "a compaction", compaction, {
    needs: ["compacts"],
    goals: [repeatedAfter(has.compacted), lateAfter(has.compacted)],
    audits: { log: [["silence"], ["loss"]] },
  }),
  stale("installation", "a snapshot for a follower", installation, {
    needs: ["compacts"],
    goals: [repeatedAfter(has.installed)],
    audits: { log: [["loss"], ["reboot", "silence"]], service: [["loss"]] },
    walks: { log: 1 },
  }),
  stale("overtaking", "a snapshot for a former leader", overtaking, {
    needs: ["compacts"],
    goals: [lateAfter(has.installed)],
    audits: { log: [["loss"]], service: [["silence"]] },
  }),
  stale("restart", "a restart", restart, {
    needs: ["survivesCrashes"],
    goals: [repeatedAfter(has.restarted)],
    audits: { elections: [["loss"]], log: [["loss"], ["silence"]] },
  }),
  stale("campaign", "a failed election", secondCampaign, {
    goals: [repeatedAfter(has.enteredTerm), lateAfter(has.enteredTerm)],
    audits: { elections: [["silence"], ["loss"]], log: [["reboot", "loss"], ["loss"]] },
    sizes: [3, 5],
    walks: { elections: 2 },
  }),
  stale("deposal", "a change of leader", deposal, {
    goals: [repeatedAfter(has.beenDeposed), lateAfter(has.beenDeposed)],
    audits: { elections: [["loss"]], log: [["silence"], ["loss"]] },
    walks: { elections: 1, log: 1 },
  }),
  stale("reelection", "a reelection", (stage, leader) => reelect(stage, leader, "late"), {
    goals: [repeatedAfter(has.ledAgain), lateAfter(has.ledAgain)],
    audits: { elections: [["silence"]], log: [["silence"], ["silence"]] },
    sizes: [5, 3],
    walks: { log: 1 },
  }),
  lost("installation", "a snapshot for a follower", installation, {
    needs: ["compacts"],
    goals: [lostSince(has.installed)],
    audits: { log: [["silence"]] },
  }),
  lost("restart", "a restart", restart, {
    needs: ["survivesCrashes"],
    goals: [lostSince(has.restarted)],
    audits: { log: [["silence"]] },
  }),
  lost("campaign", "a failed election", secondCampaign, {
    goals: [lostAcross(has.enteredTerm)],
    audits: { log: [["loss"]] },
    isBasic: true,
  }),
  lost("deposal", "a change of leader", deposal, {
    goals: [lostAcross(has.beenDeposed)],
    audits: { log: [["silence"]] },
    isBasic: true,
  }),
];
