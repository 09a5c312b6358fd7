/** Writes the class to grade into a folder that isn't there yet. */
import { existsSync } from "node:fs";
import { UsageError } from "../../../tester/base/usage-error";
import { EXIT } from "../../../tester/run/outcome";
import { say } from "../commands";
import { writeClass } from "./classroom";

/** @returns the exit code */
export function writeClassTo(folder: string): number {
  if (folder === "" || existsSync(folder))
    throw new UsageError("Name a folder for the class that isn't there yet: make class OUT=../class");
  say(`${writeClass(folder)} submissions in ${folder}.`);
  return EXIT.pass;
}
