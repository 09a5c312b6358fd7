/**
 * The Viewstamped Replication rules that a program can break, each with its source in the paper. The diagnosis of a
 * failed run cites them.
 */
import { rule, type Rule } from "../diagnosis";

export const RULES = {
  // Normal operation
  "normal-in-the-same-view": rule(
    "VR §4.1",
    "a replica must handle Prepare and Commit only in normal status and in the same view: it must ignore a lower view, and fetch the state first for a higher one",
  ),
  "primary-by-turns": rule("VR §4", "the primary of view v must be replica v mod n"),
  "prepared-in-order": rule("VR §4.1 step 4", "a backup must accept an operation only if it has all earlier ones"),
  "commit-needs-f-backups": rule(
    "VR §4.1 step 5",
    "an operation must be committed once f different backups have sent PrepareOK in this view, and not before",
  ),
  "prepare-sent-again": rule(
    "VR §4.1",
    "a primary must resend an operation until f backups have acknowledged it, because a Prepare or its reply may be lost",
  ),
  "executed-in-order": rule(
    "VR §4.1 step 7",
    "a replica must execute each operation once, in order, and only when it is committed and in the replica's log",
  ),
  "commit-told-to-backups": rule("VR §4.1 step 6", "backups must learn the commit-number from Prepare and Commit"),
  "start-keeps-its-word": rule(
    "VR §4.1 step 3",
    "only the primary may accept an operation, and it must give it the next op-number",
  ),

  // View changes
  "silence-changes-the-view": rule(
    "VR §4.2 step 1",
    "a backup that stops hearing from the primary must ask for the next view, and move on again if that view doesn't start",
  ),
  "old-view-is-over": rule(
    "VR §8.1",
    "a replica that has joined a view change must acknowledge nothing from an earlier view",
  ),
  "start-view-change-first": rule(
    "VR §4.2 step 2, §8.2",
    "a replica must send DoViewChange only after f others have sent it StartViewChange for the same view",
  ),
  "majority-of-logs": rule(
    "VR §4.2 step 3",
    "a view must start only after f + 1 different replicas have sent DoViewChange for it",
  ),
  "best-log-wins": rule(
    "VR §4.2 step 3",
    "the new log must be the one with the highest last normal view, and ties go to the longest log",
  ),
  "highest-commit-number": rule(
    "VR §4.2 step 3",
    "the new commit-number must be the highest one in any DoViewChange message",
  ),
  "last-normal-view": rule(
    "VR §4.2 step 2",
    "DoViewChange must carry the latest view in which the replica's status was normal, not the latest view it asked for",
  ),
  "start-view-adopted": rule(
    "VR §4.2 step 5",
    "on StartView, a backup must replace its log, op-number and view, return to normal status, and acknowledge any uncommitted operations",
  ),
  "new-primary-executes": rule("VR §4.2 step 4", "a new primary must execute every committed operation in its new log"),

  // Recovery, state transfer, checkpoints
  "recovering-takes-no-part": rule("VR §4.3", "a replica must take no part in the protocol until it has recovered"),
  "recovery-hears-the-primary": rule(
    "VR §4.3 step 3",
    "recovery must wait for f + 1 replies with the same fresh nonce, including one from the primary of the latest view",
  ),
  "recovery-ends": rule(
    "VR §4.3",
    "a restarted replica must retry until f + 1 replicas have replied, including the primary of the latest view, and then rejoin",
  ),
  "answered-in-status-normal": rule(
    "VR §4.3 step 2, §5.2",
    "a replica must reply to Recovery and GetState only in normal status, and to GetState only in the same view",
  ),
  "state-transfer-catches-up": rule("VR §5.2", "a replica that lacks operations must fetch them from another replica"),
  "checkpoint-and-log-fit": rule(
    "VR §5.1",
    "the log must continue right after the checkpoint, and a replica that needs older operations must get the checkpoint",
  ),

  // The key/value service
  "operation-executed-once": rule(
    "VR §4.1 step 2",
    "if a request isn't newer than the one in the client table, a replica must resend the result instead of executing it again",
  ),
  "state-from-the-log-alone": rule(
    "VR §4.1, §4.2",
    "every replica must keep the client table up to date with what it executes",
  ),
  "reads-see-all-writes": rule(
    "VR §6.3.1",
    "reads must be ordered like writes unless the primary holds leases, because a primary that is cut off may have been replaced",
  ),

  // Gaps in the paper
  "view-outlives-a-crash": rule(
    "a flaw in VR §4.3: Michael et al., DISC 2017",
    "a replica must save the new view number before it asks for a view change: if it forgets the view in a crash, it can be counted on both sides of the view change",
  ),
  "log-kept-until-replaced": rule(
    "a flaw in VR §5.2: Vanlightly's TLA+ specification",
    "a replica that moves to a later view must keep its log until the new log arrives, because a majority may depend on its last entries",
  ),

  // The program itself
  "no-error": rule("", "an error must not escape from a handler, a timer or a promise"),
  "silent-when-killed": rule("", "after kill(), a replica must not send, save or apply anything"),
} satisfies Record<string, Rule>;

export type VrRuleName = keyof typeof RULES;
