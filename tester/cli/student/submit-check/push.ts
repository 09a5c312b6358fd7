/** The last step of `make submit-2a`: pushes a student's commit to the branch that her course fetches. */
import { join } from "node:path";
import { unique } from "../../../base/lists";
import { git, gitsReason } from "../../../base/platform/git";
import { listFew } from "../../../base/text/few";
import { line, shownLine } from "../../../base/text/shown";
import { UsageError } from "../../../base/usage-error";
import { EXIT } from "../../../run/outcome";
import { say } from "../../say";
import { inScratchFolder } from "../../../base/platform/scratch-folder";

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

/** Whether this clone has built on the commit. After a rebase, only the current branch's reflog says so. */
function isOwn(commit: string): boolean {
  return [["HEAD"], ["--walk-reflogs", "@{0}"]].some((which) => git(".", "rev-list", ...which).output.includes(commit));
}

type Check = (zip: string) => Promise<boolean>;

/** Pushes her commit if that passes the check. It still fails if `impl` has uncommitted changes. @throws UsageError */
export async function submitCommit(part: string, impl: string, check: Check): Promise<number> {
  const head = git(".", "rev-parse", "--verify", "--quiet", "HEAD");
  if (head.code !== 0) refuse("This needs git, and a clone of your repository with at least one commit.");
  const isGradable = await inScratchFolder((scratch) => {
    const zip = join(scratch, "commit.zip");
    git(".", "archive", "-0", "--output", zip, head.output);
    return check(zip);
  });
  if (isGradable) push(part, head.output);
  else say(line`\nNothing was submitted, because your last commit can't be graded.`);
  return warnOfUncommitted(impl) || !isGradable ? EXIT.fail : EXIT.pass;
}

function push(part: string, commit: string): void {
  const branch = `submit/${part}`;
  const ref = `refs/heads/${branch}`;
  const tip = readTip(ref);
  if (tip !== "" && !isOwn(tip))
    refuse(
      `${branch} has a commit that this clone lacks, which may be your partner's. Merge it, and submit again: git pull --no-rebase ${REMOTE} ${branch}`,
    );
  const { code, errors } = git(".", "push", "--quiet", `--force-with-lease=${ref}:${tip}`, REMOTE, `${commit}:${ref}`);
  if (code !== 0) refuse(`The push failed: ${gitsReason(errors)}.`);
  if (readTip(ref) !== commit) refuse(`After the push, ${REMOTE} has another commit on ${branch}. Try again.`);
  const title = shownLine(git(".", "log", "-1", "--no-show-signature", "--format=%h (%s)", commit).output);
  say(line`\nSubmitted commit ${title}. It is on ${shownLine(branch)} at ${shownLine(REMOTE)}.`);
}

/** Returns whether some of the changes are in `impl`. */
function warnOfUncommitted(impl: string): boolean {
  const changedIn = (folder: string): string[] =>
    git(folder, "status", "--porcelain", "-z", "--no-renames", "--untracked-files=all", ".")
      .output.split("\0")
      .flatMap((entry) => entry.slice("?? ".length) || []);
  const graded = changedIn(impl);
  const names = shownLine(listFew(unique([...graded, ...changedIn(".")]), NAMED_MAX));
  const advice =
    graded.length > 0 ? line`Commit them, and submit again.` : line`None of them is in ${shownLine(impl)}.`;
  if (names !== "") say(line`You have uncommitted changes, which were NOT submitted: ${names}. ${advice}`);
  return graded.length > 0;
}
