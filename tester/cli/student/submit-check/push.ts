/** The last step of `make submit-2a`: pushes a student's commit to the branch that her course fetches. */
import { git, gitsReason } from "../../../base/platform/git";
import { few } from "../../../base/text/few";
import { line, shownLine } from "../../../base/text/shown";
import { UsageError } from "../../../base/usage-error";
import { EXIT } from "../../../run/outcome";
import { say } from "../../say";

const REMOTE = "origin";
const NAMED_MAX = 5;

function refuse(reason: string): never {
  throw new UsageError(shownLine(`Nothing was submitted. ${reason}`));
}

/** Returns the branch's commit on her server, or "" if it has no such branch. */
function readTip(ref: string): string {
  const { code, output, errors } = git(".", "ls-remote", "--heads", REMOTE, ref);
  if (code !== 0) refuse(`Your repository, ${REMOTE}, can't be reached: ${gitsReason(errors)}.`);
  return output.split("\t")[0];
}

/** Whether this clone has built on the commit. After a rebase or an amendment, only its reflog says so. */
function isOwn(commit: string): boolean {
  return [["HEAD"], ["--walk-reflogs", "HEAD"]].some((which) => git(".", "rev-list", ...which).output.includes(commit));
}

/** Returns the exit code, which fails if the commit lacks changes in `impl`. @throws UsageError */
export function pushCommit(part: string, impl: string): number {
  const branch = `submit/${part}`;
  const ref = `refs/heads/${branch}`;
  const head = git(".", "rev-parse", "--verify", "--quiet", "HEAD");
  if (head.code !== 0) refuse("This needs git, and a clone of your repository with at least one commit.");
  const tip = readTip(ref);
  if (tip !== "" && !isOwn(tip))
    refuse(
      `${branch} has a commit that this clone lacks, which may be your partner's. Merge it, and submit again: git pull --no-rebase ${REMOTE} ${branch}`,
    );
  const push = git(".", "push", "--quiet", `--force-with-lease=${ref}:${tip}`, REMOTE, `${head.output}:${ref}`);
  if (push.code !== 0) refuse(`The push failed: ${gitsReason(push.errors)}.`);
  if (readTip(ref) !== head.output) refuse(`After the push, ${REMOTE} has another commit on ${branch}. Try again.`);
  const commit = shownLine(git(".", "log", "-1", "--no-show-signature", "--format=%h (%s)", head.output).output);
  say(line`\nSubmitted commit ${commit}. It is on ${shownLine(branch)} at ${shownLine(REMOTE)}.`);
  return warnOfUncommitted(impl);
}

function warnOfUncommitted(impl: string): number {
  const changedIn = (folder: string): string[] =>
    git(folder, "status", "--porcelain", "-z", "--no-renames", "--untracked-files=all", ".")
      .output.split("\0")
      .flatMap((entry) => entry.slice("?? ".length) || []);
  const graded = changedIn(impl);
  const names = shownLine(few([...new Set([...graded, ...changedIn(".")])], NAMED_MAX).join(", "));
  if (names !== "")
    say(line`You have uncommitted changes, which were NOT submitted: ${names}. Commit them, and submit again.`);
  return graded.length > 0 ? EXIT.fail : EXIT.pass;
}
