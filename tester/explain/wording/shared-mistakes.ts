/** Words the mistakes that the diagnosis of any protocol may find. */
import { brief } from "../../engine/trace/brief";
import { formatSeconds } from "../../engine/trace/event";
import type { ForeignSnapshot } from "../foreign-snapshot";
import type { SharedMistake } from "../shared-mistake";
import { SERVICE_MISTAKES } from "./clerks/mistakes";
import type { Names, MistakeWording } from "./wording";

export const SHARED_MISTAKES: MistakeWording<SharedMistake> = {
  ...SERVICE_MISTAKES,
  "foreign-snapshot": describeForeignSnapshot,
  /** The law's own message, without its period. */
  violation: ({ violation }) => violation.what.replace(/\.$/, ""),
};

/** S0, which restarted at 2.000 s, sends S1 "" instead of the snapshot on its disk */
export function describeForeignSnapshot({ message, snapshot, boot }: ForeignSnapshot, { name }: Names): string {
  const restarted = boot === undefined ? "" : `, which restarted at ${formatSeconds(boot.atUs)},`;
  return `${name(message.server)}${restarted} sends ${name(message.to)} ${brief(JSON.stringify(snapshot))} instead of the snapshot on its disk`;
}
