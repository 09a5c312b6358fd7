/**
 * Generates the grader for PrairieLearn. Its image must be public, so the hidden tests go into the course's own files.
 */
import { formatJsonFile } from "../../base/text/json";
import { readJson, readUnixText } from "../../base/read-text";
import { sha256 } from "../../base/platform/sha256";
import { readBuiltGrader } from "../bundling";
import { buildPublicImageFiles } from "../classroom50/bundle";
import { titleOfProtocol, type Release } from "../course-sources/release";
import { createZip, type BundleFiles } from "../gradescope/bundle";

const RECIPES = "docs/instructors/recipes";
const SCRIPT = "prairielearn-run.sh";
const COURSE_FILES = "serverFilesCourse/raftlab";

/**
 * Returns the Docker build context in image/, the course's files, and a question.
 *
 * @param args the arguments of `raftlab grade-one`, without the submission's folder and the output files
 */
export async function buildPrairieLearnFiles(release: Release, args: readonly string[]): Promise<BundleFiles> {
  const { root } = release;
  const image = [...(await buildPublicImageFiles(release))];
  const wholeKit = new Map<string, string | Buffer>([
    ...image.flatMap(([path, content]) => (path.startsWith("kit/") ? [[path.slice(4), content] as const] : [])),
    ...readBuiltGrader(root),
  ]);
  const options = args.map((word) => `'${word.replaceAll("'", "'\\''")}'`).join(" ");
  const script = readUnixText(root, RECIPES, SCRIPT).replace(/^options=.*$/m, () => `options=(${options})`);
  return new Map<string, string | Buffer>([
    ...image.map(([path, content]) => [`image/${path}`, content] as const),
    [`${COURSE_FILES}/kit.zip`, Buffer.from(createZip(wholeKit))],
    [`${COURSE_FILES}/${SCRIPT}`, script],
    ["info.json", questionInfo(release)],
    ["question.html", readUnixText(root, RECIPES, "prairielearn-question.html")],
  ]);
}

/** Each question of a course needs its own UUID. This one depends only on the lab parts, so a new bundle keeps it. */
function questionInfo({ root, labs }: Release): string {
  const info = readJson(root, RECIPES, "prairielearn-info.json") as object;
  const uuid = sha256([`raftlab ${labs.join()}`]).replace(/(.{8})(.{4}).(.{3}).(.{3})(.{12}).*/, "$1-$2-4$3-8$4-$5");
  return formatJsonFile({ ...info, uuid, title: `${titleOfProtocol(labs)}, Lab ${labs.join(", ").toUpperCase()}` });
}
