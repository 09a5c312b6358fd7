/** The child process of `raftlab hunt`. It writes a buggy program for each student, and the answer key. */
import "../../../tester/load-course";
import { join } from "node:path";
import { reportError, watchOutput } from "../../../tester/cli/ending";
import type { HuntRequest } from "../../../tester/cli/instructor/hunt";
import { interruptSignal } from "../../../tester/cli/interrupt";
import { say } from "../../../tester/cli/say";
import { makePrivateFolder } from "../../../tester/base/private-files";
import { writeFolder } from "../../../tester/base/written-folder";
import { EXIT } from "../../../tester/run/outcome";
import { line, shownLine } from "../../../tester/base/text/shown";
import { drawHunt } from "./draw";
import { contentsOf } from "./exercise";
import { firstBugs } from "./pool";
import { counted } from "../../../tester/base/text/counted";

async function run(request: HuntRequest): Promise<number> {
  const { out, jobs, force } = request;
  const signal = interruptSignal();
  const hunt = await drawHunt(request, (mutants, count) => firstBugs(mutants, count, jobs, signal), signal);
  if (hunt === undefined) return EXIT.unknown;
  writeFolder(out, contentsOf(hunt), { force });
  makePrivateFolder(out);
  const { exercises } = hunt;
  const bugs = counted(new Set(exercises.map(({ bug }) => bug)).size, "bug", "different bugs");
  say(line`${counted(exercises.length, "program")} with ${bugs}: ${shownLine(join(out, "students"))}`);
  say(line`Keep this answer key private, and use it for grading: ${shownLine(join(out, "key.json"))}`);
  return EXIT.pass;
}

process.on("disconnect", () => process.exit(EXIT.unknown));
watchOutput(() => true);
process.once("message", (request: HuntRequest) => {
  run(request)
    .catch(reportError)
    .then((code) => process.exit(code));
});
