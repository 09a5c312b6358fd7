/** Words any mistake that the diagnosis of Raft finds. */
import type { RaftMistake } from "../../raft/detectors/mistakes";
import type { SharedMistake } from "../../shared-mistake";
import { SHARED_MISTAKES } from "../shared-mistakes";
import type { MistakeWording } from "../wording";
import { COMMIT_MISTAKES } from "./commit-mistakes";
import { ELECTION_MISTAKES, TERM_MISTAKES } from "./election-mistakes";
import { LOG_MISTAKES, PERSISTENCE_MISTAKES } from "./log-mistakes";
import { SNAPSHOT_MISTAKES } from "./snapshot-mistakes";

export const RAFT_MISTAKES: MistakeWording<RaftMistake | SharedMistake> = {
  ...TERM_MISTAKES,
  ...ELECTION_MISTAKES,
  ...LOG_MISTAKES,
  ...COMMIT_MISTAKES,
  ...PERSISTENCE_MISTAKES,
  ...SNAPSHOT_MISTAKES,
  ...SHARED_MISTAKES,
};
