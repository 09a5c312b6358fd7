/**
 * Every buggy Raft, grouped by the rule that it breaks. A comment above a mutant describes a schedule that exposes its
 * bug. Unless it says otherwise, the schedule has three servers: S0, S1 and S2.
 */
import type { Mutant } from "../change";
import { frozen } from "../frozen/reference-bugs";
import { answering } from "./answering";
import { applying } from "./applying";
import { clerk } from "./clerk";
import { committing } from "./committing";
import { compactedLogs } from "./compacted-logs";
import { countingVotes } from "./counting-votes";
import { duplicates } from "./duplicates";
import { electionRestriction } from "./election-restriction";
import { installingSnapshots } from "./installing-snapshots";
import { matchIndex } from "./match-index";
import { reading } from "./reading";
import { restarting } from "./restarting";
import { saving } from "./saving";
import { sendingEntries } from "./sending-entries";
import { sendingSnapshots } from "./sending-snapshots";
import { serviceSnapshots } from "./service-snapshots";
import { stateMachine } from "./state-machine";
import { storingEntries } from "./storing-entries";
import { terms } from "./terms";
import { timers } from "./timers";
import { voting } from "./voting";

export const mutants: readonly Mutant[] = [
  ...timers,
  ...terms,
  ...voting,
  ...countingVotes,
  ...electionRestriction,
  ...sendingEntries,
  ...storingEntries,
  ...matchIndex,
  ...committing,
  ...applying,
  ...saving,
  ...restarting,
  ...compactedLogs,
  ...sendingSnapshots,
  ...installingSnapshots,
  ...answering,
  ...reading,
  ...duplicates,
  ...stateMachine,
  ...serviceSnapshots,
  ...clerk,
  ...frozen,
];
