/** Options from earlier releases. They still work, but are hidden from the help. */
import { join } from "node:path";
import { Option, type Command } from "commander";
import { line, shownLine } from "../../../base/text/shown";
import { addRenamedOption } from "../../renamed-option";
import { sayToStderr } from "../../say";

const RENAMED = [
  ["--canvas <csv>", "--gradebook"],
  ["--canvas-assignment <name>", "--gradebook-column"],
  ["--canvas-student <column>", "--gradebook-student"],
] as const;

/** Accepts the deprecated `--pages-for`. With any value, hidden seeds stay out of `students/`. */
function addPagesFor(command: Command): void {
  const option = new Option("--pages-for <whom>").choices(["instructor", "students"]).conflicts("showHiddenRuns");
  command.addOption(option.hideHelp()).hook("preAction", () => {
    const { pagesFor, out } = command.opts<{ pagesFor?: string; out: string }>();
    if (pagesFor === undefined) return;
    const [instructor, students] = ["instructor", "students"].map((reader) => shownLine(join(out, reader)));
    sayToStderr(line`--pages-for is not needed: ${instructor} shows hidden seeds, and ${students} doesn't.`);
    command.setOptionValueWithSource("showHiddenRuns", false, "cli");
  });
}

/** The two names of `--match` add to one list, in the order in which they are typed. */
function addGradebookMatch(command: Command): void {
  command.addOption(new Option("--gradebook-match <submission=student>").hideHelp());
  command.on("option:gradebook-match", (value: string) => {
    const { match = [] } = command.opts<{ match?: string[] }>();
    command.setOptionValueWithSource("match", [...match, value], "cli");
  });
}

/** Adds the old options to `grade` and `merge`, which must already be registered. */
export function addOldOptions(raftlab: Command): void {
  const [grade, merge] = ["grade", "merge"].map((name) => raftlab.commands.find((each) => each.name() === name)!);
  for (const [flags, successor] of RENAMED) addRenamedOption(grade, flags, successor);
  addGradebookMatch(grade);
  addPagesFor(grade);
  addPagesFor(merge);
}
