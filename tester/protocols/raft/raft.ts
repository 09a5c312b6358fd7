/** Raft, as described by Ongaro and Ousterhout. Changes in this folder can affect verdicts. */
import type { Protocol } from "../protocol";
import { beginsAsFollower } from "./laws/begins-as-follower";
import { electedByAMajority } from "./laws/elected-by-a-majority";
import { termsNeverGoBack } from "./laws/terms-never-go-back";
import { replica } from "./replica";

export const raft: Protocol = {
  name: "raft",
  title: "Raft",
  replica,
  topics: { requestVote: "vote", appendEntries: "log" },
  laws: [electedByAMajority, beginsAsFollower, termsNeverGoBack],
};
