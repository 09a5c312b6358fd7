import type { DetectorOf } from "./findings";
import { appends } from "./detectors/appends";
import { commits } from "./detectors/commits";
import { elections } from "./detectors/elections";
import { handlers } from "./detectors/handlers";
import { lateCuts } from "./detectors/late-cuts";
import { ownLog } from "./detectors/own-log";
import { persistence } from "./detectors/persistence";
import { snapshots } from "./detectors/snapshots";
import { terms } from "./detectors/terms";
import { toldLogs } from "./detectors/reported-logs";
import { votes } from "./detectors/votes";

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
