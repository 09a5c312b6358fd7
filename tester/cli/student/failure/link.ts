/** `raftlab link TOKEN`: prints a URL that opens a submission and one of its runs in the course's playground. */
import { currentCourse } from "../../../course/course";
import { tokenOf } from "../../../course/token";
import { collectSubmission } from "../../../grade/candidate/submission";
import { encodeFragment } from "../../../playground/link";
import { EXIT } from "../../../run/outcome";
import { chooseRepeatableRun } from "../../choose";
import { printData } from "../../say";
import { submissionFolder, type SubmissionOptions } from "../../submission";
import { UsageError } from "../../../base/usage-error";

/**
 * The longest URL that Chromium displays in full, according to its URL display guidelines. Other browsers allow more.
 */
const ADDRESS_MAX = 32_768;

export interface LinkOptions extends SubmissionOptions {
  site?: string;
}

/** Prints only the URL, so that a script can capture it. */
export function link(token: string, options: LinkOptions): number {
  const { run, scenario } = chooseRepeatableRun(token);
  if (scenario.script !== undefined)
    throw new UsageError(
      `The playground doesn't have your own tests. Send ${scenario.script.file} and the token instead.`,
    );
  if (run.protocol !== scenario.labProtocol)
    throw new UsageError(
      `The playground can't replay ${token}: it runs lab ${run.lab} with ${scenario.labProtocol}, but this run uses ${run.protocol}.`,
    );
  const site = parseSiteUrl(options.site ?? currentCourse().playground);
  const { files, problem } = collectSubmission(submissionFolder(options, run.protocol));
  if (problem !== undefined) throw new UsageError(problem);
  const texts = Object.fromEntries(files.map(({ name, text }) => [name, text]));
  const address = `${site}${encodeFragment({ token: tokenOf(run), files: texts })}`;
  if (address.length > ADDRESS_MAX)
    throw new UsageError(
      `The code is too long for a link: the URL would have ${address.length} characters, and the limit is ${ADDRESS_MAX}. Send the files and the token instead.`,
    );
  printData(`${address}\n`);
  return EXIT.pass;
}

function parseSiteUrl(text: string): string {
  if (text === "")
    throw new UsageError(
      "Your course has no playground yet. Give a playground's URL with --site, such as --site http://127.0.0.1:4174/.",
    );
  if (!/^https?:/.test(text) || !URL.canParse(text))
    throw new UsageError(`"${text}" is not a valid URL. It must start with https:// or http://.`);
  const address = new URL(text);
  address.hash = "";
  return address.href;
}
