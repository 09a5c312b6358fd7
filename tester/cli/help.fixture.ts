/** Test helper that renders each command's `--help` without starting a process. */
import type { Command } from "commander";
import { program } from "../cli";

const WIDTH = 80;

function helpOf(command: Command): string {
  let text = "";
  command.configureOutput({ writeOut: (more) => (text += more), getOutHelpWidth: () => WIDTH }).outputHelp();
  return text;
}

/** Returns the help text of a command and of each of its subcommands. */
function helpsOf(command: Command, words: string): [words: string, help: string][] {
  const listed = command.createHelp().visibleCommands(command);
  const within = listed.filter((each) => each.name() !== "help");
  return [[words, helpOf(command)], ...within.flatMap((each) => helpsOf(each, `${words} ${each.name()}`))];
}

/** Returns every help text by command line, such as `raftlab live load`. Hidden commands are left out. */
export function helps(): Map<string, string> {
  return new Map(helpsOf(program(), "raftlab"));
}
