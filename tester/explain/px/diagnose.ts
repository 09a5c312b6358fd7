/** Explains a failed run of Multi-Paxos. */
import { messageWords } from "../../protocols/px/message-words";
import { createWatchExplainer } from "../watch-explainer";
import { PaxosWatch } from "./detector";
import { progressHint, ruleOf } from "./hints";
import { RULES } from "./rule";

export const { diagnose, brokenRules } = createWatchExplainer({
  rules: RULES,
  words: messageWords,
  Watch: PaxosWatch,
  ruleOf,
  snapshotRule: "forgotten-slots-are-in-a-snapshot",
  hint: progressHint,
  hidden: ({ unreadableCount }) =>
    unreadableCount === 0
      ? []
      : ["The tester can't read some messages, because their fields differ from those in starter/px."],
  standing({ change, applied }) {
    const background = `applied up to slot ${applied}`;
    if (change?.kind !== "state") return { text: change ? "has reported no ballot" : "never booted", background };
    return { text: `${change.isLeader ? "leads with" : "has promised"} ballot ${change.term}`, background };
  },
});
