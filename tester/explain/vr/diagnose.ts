/** Explains a failed run of Viewstamped Replication. */
import { createWatchExplainer } from "../watch-explainer";
import { VR_WORDING } from "../wording/vr";
import { VrWatch } from "./detector";
import { guessShiftedLog, ruleOf } from "./hints";
import type { VrMistake, VrSymptom } from "./mistakes";
import { ProgressHints } from "./progress";
import { RULES, type VrRuleName } from "./rule";

export const { diagnose, brokenRules } = createWatchExplainer<VrRuleName, VrMistake | VrSymptom, VrWatch>({
  rules: RULES,
  wording: VR_WORDING,
  Watch: VrWatch,
  ruleOf,
  snapshotRule: "checkpoint-and-log-fit",
  hint: (run, violation) => new ProgressHints(run, violation).hint() ?? guessShiftedLog(run, violation),
  hasUnreadableMessages({ calls }) {
    const names = new Set([...calls.values()].map(({ message }) => message.name));
    return names.has("other") && !names.has("prepare") && !names.has("startViewChange");
  },
});
