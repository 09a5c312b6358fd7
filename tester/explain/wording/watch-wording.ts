/** The words that a protocol such as VR or Paxos supplies to watch-explainer.ts. */
import type { ServerWait } from "../diagnosis";
import type { ActivitySinceBoot } from "../last-boot";
import type { SharedMistake } from "../shared-mistake";
import type { MistakeWording } from "./wording";

export interface WatchWording<Mistake extends { kind: string }> {
  mistakes: MistakeWording<Mistake | SharedMistake>;
  /** The sentence for a run with messages that the tester can't read. */
  unreadable: string;
  /** Describes the state of a server at the end of a run. */
  standing(activity: ActivitySinceBoot): Pick<ServerWait, "text" | "background">;
}
