/** Writes the sample class to a new folder. */
import { existsSync } from "node:fs";
import { UsageError } from "../../../tester/base/usage-error";
import { EXIT } from "../../../tester/run/outcome";
import { say } from "../commands";
import { writeClass } from "./classroom";

export function writeClassTo(folder: string): number {
  if (folder === "" || existsSync(folder))
    throw new UsageError("Specify a new folder for the class: make class OUT=../class");
  say(`${writeClass(folder)} submissions in ${folder}.`);
  return EXIT.pass;
}
