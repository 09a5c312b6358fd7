/**
 * The list of stories, the scripted sequences of faults that audits play after a test has passed. An export is a story,
 * or an array of them.
 *
 * To add a story, export it here, and add a wrong program that it catches to
 * solutions-private/programs/story-proofs.ts. One with stalls needs a program with threads, in stall-proofs.ts. To
 * delete a story, list it in ../../versions.ts.
 */
export { bareMajority } from "../../scripting/checks/bare-majority";
export { reboot } from "../../scripting/checks/reboot";
export { silence } from "../../scripting/checks/silence";
export { oldRequests } from "./clients/old-requests";
export { waitersLeave } from "./clients/waiters-leave";
export { lateRefusal } from "./leaders/late-refusal";
export { secondCandidacy, secondReign } from "./leaders/second-reign";
export { wellRestedLeader } from "./leaders/well-rested-leader";
export { bareSnapshot } from "./outages/bare-snapshot";
export { caughtUp, halfCaughtUp } from "./outages/caught-up";
export { answersAfterRestart, requestsAfterRestart } from "./outages/restarted-witness";
export { slowService } from "./outages/slow-service";
export { untimelySnapshot } from "./outages/untimely-snapshot";
export { manyClerks } from "./ranges/many-clerks";
export { staggeredFollowers } from "./ranges/staggered-followers";
export { candidateAgain, rivals, twoRequests } from "./stalls/elections";
export { lateCommit, newLeader, oldRequest, traffic } from "./stalls/log";
export { stallSnapshots, stallWaiters } from "./stalls/services";
export { compaction, installation, overtakenBySnapshot } from "./stalls/snapshots";
