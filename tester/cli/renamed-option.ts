import { Option, type Command } from "commander";
import { line, shown } from "../base/text/shown";
import { sayToStderr } from "./say";

/** Adds an old name for an option. It is hidden from the help, and prints the name of its successor. */
export function addRenamedOption(command: Command, flags: string, successor: string): void {
  const name = new Option(successor).attributeName();
  const old = new Option(flags).hideHelp().conflicts(name);
  command.addOption(old).hook("preAction", () => {
    const value: unknown = command.getOptionValue(old.attributeName());
    if (value === undefined) return;
    sayToStderr(
      line`${shown(old.short === undefined ? old.long! : `${old.long} (${old.short})`)} is the old name of ${shown(successor)}.`,
    );
    command.setOptionValueWithSource(name, value, "cli");
  });
}
