/**
 * Turns a command's options into the grading plan, which lists the tests and seeds to run. Also loads `--replica`, the
 * course's own Raft on which the students' services run.
 */
import { readUserText } from "../../base/user-path";
import { UsageError } from "../../base/usage-error";
import { planInEachScope, planLabs, type GradingPlan, planPreview } from "../plan";
import { deriveSaltKey, fingerprintOf } from "../salt";
import { chooseScenarios } from "../../course/choose-tests";
import { labPart, protocolOfLab, runsOnAnyReplica } from "../../course/registry";
import { isOnOtherReplica } from "../candidate/for-labs";
import type { SubmittedFile } from "../candidate/submission";
import type { Choices, Rules } from "../options";
import { protocolOf } from "../../protocols/protocols";
import { FILE_BYTES_MAX } from "../../submission/source-text";
import { languageOfFiles, loadLanguages } from "../../submission/languages";
import { findRelativeSpecifiers } from "../../submission/imports";
import { withSubstitute, type SubstituteReplica } from "../../submission/substitute-file";

export interface PlanOptions extends Rules, Pick<Choices, "replica" | "hiddenTests" | "format"> {
  salt?: string | undefined;
}

/** Plans the tests and seeds of the chosen lab parts. */
export function buildPlanFromOptions(options: PlanOptions): GradingPlan {
  const { labs = [], salt, seeds = "grade", runAll = false, hiddenTests = "visible" } = options;
  const scenarios = chooseScenarios(labs);
  const key = salt === undefined ? undefined : deriveSaltKey(salt);
  const count = seeds === "grade" ? undefined : seeds;
  // The platform is to hide results from students for now, and there is a salt or a hidden test.
  const hidesResults = hiddenTests !== "visible" && (key !== undefined || scenarios.some(({ isHidden }) => isHidden));
  const labPlans = planInEachScope(() => planLabs(chooseScenarios(labs), { key, count }));
  const plan: GradingPlan = { labs: labPlans, runsAll: runAll, salt: key && fingerprintOf(key) };
  // Students should still see something, so Gradescope shows a preview: runs of public seeds that earn no points.
  const hasPreview = hidesResults && options.format?.includes("gradescope");
  return hasPreview ? { ...plan, preview: planInEachScope(() => planPreview(chooseScenarios(labs))) } : plan;
}

const BUNDLED_FILE_NAME = "replica.ts";

/** Returns the replica that replaces each student's own, or undefined if no path was given. @throws UsageError */
export function loadSubstituteReplica(path: string | undefined, { labs }: GradingPlan): SubstituteReplica | undefined {
  if (path === undefined) return undefined;
  const replicaLab = labs.find(({ lab }) => labPart(lab).role === "raft");
  if (replicaLab !== undefined)
    throw new UsageError(
      `Lab ${replicaLab.lab} tests the student's own replica, so it can't be graded with --replica. Choose other lab parts with --labs.`,
    );
  return (
    loadLanguages()
      .flatMap((language) => language.substituteReplicaAt(path) ?? [])
      .at(0) ?? loadTypeScriptReplica(path, labs[0].lab)
  );
}

function loadTypeScriptReplica(path: string, lab: string): SubstituteReplica {
  const { file, className } = protocolOf(protocolOfLab(lab)).replica;
  const text = readUserText(path, FILE_BYTES_MAX);
  if (!new RegExp(`\\bexport\\b[^;]*\\b${className}\\b`).test(text))
    throw new UsageError(`--replica takes a file like ${file}, but ${path} exports no class ${className}.`);
  const [imported] = findRelativeSpecifiers(text);
  if (imported !== undefined) throw new UsageError(`--replica takes a single file, but ${path} imports "${imported}".`);
  // oxlint-disable-next-line typescript/no-require-imports -- slow to load, and needed only here
  const { publicMembers } = require("./public-members") as typeof import("./public-members");
  const substitute = { name: file, text, members: publicMembers(text, className) };
  const fits = (files: readonly SubmittedFile[]): boolean =>
    languageOfFiles(files) === undefined && !(runsOnAnyReplica(lab) && isOnOtherReplica(files));
  return {
    title: file,
    bundled: { path: BUNDLED_FILE_NAME, files: [{ name: BUNDLED_FILE_NAME, text }] },
    into: (files) => (fits(files) ? withSubstitute(files, substitute) : undefined),
  };
}
