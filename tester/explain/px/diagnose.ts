/** Explains a failed run of Multi-Paxos. */
import { createWatchExplainer } from "../watch-explainer";
import { PAXOS_WORDING } from "../wording/px";
import { PaxosWatch } from "./detector";
import { progressHint, ruleOf } from "./hints";
import type { PaxosMistake, PaxosSymptom } from "./mistakes";
import { RULES, type PaxosRuleName } from "./rule";

export const { diagnose, brokenRules } = createWatchExplainer<PaxosRuleName, PaxosMistake | PaxosSymptom, PaxosWatch>({
  rules: RULES,
  wording: PAXOS_WORDING,
  Watch: PaxosWatch,
  ruleOf,
  snapshotRule: "forgotten-slots-are-in-a-snapshot",
  hint: progressHint,
  hasUnreadableMessages: ({ unreadableCount }) => unreadableCount > 0,
});
