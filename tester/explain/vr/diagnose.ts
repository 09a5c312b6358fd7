/** Explains a failed run of Viewstamped Replication. */
import { messageWords } from "../../protocols/vr/message-words";
import { createWatchExplainer } from "../watch-explainer";
import { VrWatch } from "./detector";
import { guessShiftedLog, ruleOf } from "./hints";
import { RULES } from "./rule";
import { ProgressHints } from "./progress";

export const { diagnose, brokenRules } = createWatchExplainer({
  rules: RULES,
  words: messageWords,
  Watch: VrWatch,
  ruleOf,
  snapshotRule: "checkpoint-and-log-fit",
  hint: (run, violation) => new ProgressHints(run, violation).hint() ?? guessShiftedLog(run, violation),
  hidden({ calls }) {
    const names = new Set([...calls.values()].map(({ message }) => message.name));
    const isHidden = names.has("other") && !names.has("prepare") && !names.has("startViewChange");
    return isHidden
      ? ["The tester can't read some messages, because their names differ from those in starter/vr."]
      : [];
  },
  standing({ change, applied }) {
    const { term = 0, isLeader = false } = change?.kind === "state" ? change : {};
    const text = `${isLeader ? "primary of" : "in"} view ${term}`;
    return { text, background: `executed operations up to ${applied}` };
  },
});
