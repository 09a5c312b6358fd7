/** Gives a command that has only stored grades what a grading takes from its download and its plan. */
import { isFile } from "../../base/disk";
import { indexBy } from "../../base/group-by";
import type { RememberedOptions } from "../folder/memory-file";
import { contextFor } from "../formats/formats";
import type { GradebookOptions } from "../formats/gradebook";
import { readNames } from "../intake/platform";
import type { Listener } from "../listener";
import type { Choices } from "../options";
import { testsOf, type Grade, type GradesFile } from "../result";
import { Confirmed } from "../roster/match/confirmed";
import type { WantedOutputs } from "./publication";

/** Returns the outputs that the folder remembers, unless the command asks for others. */
export function wantedBy(
  memory: RememberedOptions,
  grades: readonly Grade[],
  { env, ...asked }: Choices & { out: string; env: Readonly<NodeJS.ProcessEnv> },
  listener: Listener,
): WantedOutputs {
  const options = { showHiddenRuns: false, ...memory.choices, ...asked };
  if (options.gradebook !== undefined && !isFile(options.gradebook)) {
    listener.note(`${options.gradebook} doesn't exist, so no gradebook is filled in.`);
    delete options.gradebook;
  }
  const hasHiddenTests = grades.flatMap(testsOf).some(({ hidden }) => hidden);
  const context = contextFor({ hasHidden: memory.salt !== undefined, hasHiddenTests }, options, env);
  return { options, memory, context };
}

/** Returns the class's submissions, with what the ledger's file names and the saved matches say about their authors. */
export function authorsIn(
  { grades, provenance, ledger = [] }: GradesFile,
  { match }: Choices,
): GradebookOptions["held"] {
  const entries = ledger.map(({ entry }) => entry);
  const read = readNames(entries, undefined);
  const rows = indexBy(
    ledger.filter(({ state }) => state === "graded"),
    "submission",
  );
  const byName = indexBy(grades, "submission");
  const names = provenance?.submissions.map(({ name }) => name) ?? [...byName.keys()];
  const submissions = names.map((name) => {
    const { platform, author } = read.get(rows.get(name)?.entry ?? "") ?? {};
    const { times, submitters } = byName.get(name) ?? {};
    return { name, platform, author, submitters, submittedAtMs: times && Date.parse(times.submitted) };
  });
  return new Confirmed("--match", match).addedTo(submissions);
}
