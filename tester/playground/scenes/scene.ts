/** The recorded scenes that the playground plays before a student has written any code. */
import type { TraceEvent } from "../../engine/trace/event";
import type { PlayerStep } from "../../report/cluster-view/player";

/** A run of a correct Raft, reduced to what Figure 2 of the paper specifies. */
export interface DemoScene {
  title: string;
  /** The captions that the player shows at key events of the run. */
  story: readonly PlayerStep[];
  events: readonly TraceEvent[];
}

/** The scenes' file, relative to the kit's folder. `npm run tools -- scenes` writes it. */
export const SCENES = "tester/playground/scenes/scenes.json";
