/** `raftlab hunt`, in a process of its own: draws a wrong program for each student, writes them, and writes the key. */
import "../../../tester/load-course";
import { join } from "node:path";
import { explain, watchOutput } from "../../../tester/cli/ending";
import type { HuntRequest } from "../../../tester/cli/instructor/hunt";
import { interruptSignal } from "../../../tester/cli/interrupt";
import { say } from "../../../tester/cli/say";
import { writeFolder } from "../../../tester/base/written-folder";
import type { Exercise } from "../../../tester/grade/hunt/hunt-key";
import { fingerprintOf } from "../../../tester/grade/salt";
import { EXIT } from "../../../tester/run/outcome";
import type { Lab } from "../../../tester/course/registry";
import { line, shownLine } from "../../../tester/base/text/shown";
import { dealt } from "./deal";
import { contentsOf, exerciseFor } from "./exercise";
import { bugsOf } from "./pool";

async function run({ out, lab, students, key: hex, jobs, force }: HuntRequest): Promise<number> {
  const key = Buffer.from(hex, "hex");
  const signal = interruptSignal();
  const bugs = await bugsOf(lab as Lab, jobs, signal);
  if (bugs === undefined) return EXIT.unknown;
  const exercises: Exercise[] = [];
  for (const [i, bug] of dealt(students, bugs, key).entries()) {
    if (signal.aborted) return EXIT.unknown;
    const { name, id, login, section } = students[i];
    exercises.push(await exerciseFor({ name, id, login, section }, bug, key));
  }
  writeFolder(out, contentsOf({ format: "raftlab/hunt/1", lab, salt: fingerprintOf(key), exercises }), { force });
  const different = new Set(exercises.map(({ bug }) => bug)).size;
  say(line`${exercises.length} programs with ${different} different bugs: ${shownLine(join(out, "students"))}`);
  say(line`Keep this file to yourself, and grade with it: ${shownLine(join(out, "key.json"))}`);
  return EXIT.pass;
}

process.on("disconnect", () => process.exit(EXIT.unknown));
watchOutput(() => true);
process.once("message", (request: HuntRequest) => {
  run(request)
    .catch(explain)
    .then((code) => process.exit(code));
});
