import type { DetectorOf } from "./findings";
import { appends } from "./rules/appends";
import { commits } from "./rules/commits";
import { elections } from "./rules/elections";
import { handlers } from "./rules/handlers";
import { lateCuts } from "./rules/late-cuts";
import { ownLog } from "./rules/own-log";
import { persistence } from "./rules/persistence";
import { snapshots } from "./rules/snapshots";
import { terms } from "./rules/terms";
import { toldLogs } from "./rules/told-logs";
import { votes } from "./rules/votes";

/** All that is looked for in a trace, whatever it ended with. */
export const DETECTORS: readonly DetectorOf[] = [
  votes,
  terms,
  elections,
  appends,
  commits,
  lateCuts,
  ownLog,
  persistence,
  snapshots,
  handlers,
  toldLogs,
];
