/** Reads `--replica`: the course's own Raft, which the students' services run on during grading. */
import { typedText } from "../../base/typed-path";
import { UsageError } from "../../base/usage-error";
import { labPart, protocolOfLab } from "../../course/registry";
import { protocolOf } from "../../protocols/protocols";
import { specifiersIn } from "../../submission/imports";
import { FILE_BYTES_MAX } from "../../submission/source-text";
import { languageOfFiles, loadLanguages } from "../../submission/languages";
import { withLent, type LentReplica } from "../../submission/lent";
import type { GradingPlan } from "../plan";

const BUNDLED = "replica.ts";

/** Returns the replica that replaces each student's own, or undefined if no path was given. @throws UsageError */
export function replicaFrom(path: string | undefined, { labs }: GradingPlan): LentReplica | undefined {
  if (path === undefined) return undefined;
  const own = labs.find(({ lab }) => labPart(lab).role === "raft");
  if (own !== undefined)
    throw new UsageError(
      `Lab ${own.lab} tests the student's own replica, so it can't be graded with --replica. Choose other lab parts with --labs.`,
    );
  return (
    loadLanguages()
      .flatMap((language) => language.lentReplicaAt(path) ?? [])
      .at(0) ?? inTypeScript(path, labs[0].lab)
  );
}

function inTypeScript(path: string, lab: string): LentReplica {
  const { file, className } = protocolOf(protocolOfLab(lab)).replica;
  const text = typedText(path, FILE_BYTES_MAX);
  if (!new RegExp(`\\bexport\\b[^;]*\\b${className}\\b`).test(text))
    throw new UsageError(`--replica takes a file like ${file}, but ${path} exports no class ${className}.`);
  const [imported] = specifiersIn(text);
  if (imported !== undefined) throw new UsageError(`--replica takes a single file, but ${path} imports "${imported}".`);
  // oxlint-disable-next-line typescript/no-require-imports -- slow to load, and needed only here
  const { publicMembers } = require("./public-members") as typeof import("./public-members");
  const lent = { name: file, text, members: publicMembers(text, className) };
  return {
    title: file,
    bundled: { path: BUNDLED, files: [{ name: BUNDLED, text }] },
    into: (files) => (languageOfFiles(files) === undefined ? withLent(files, lent) : undefined),
  };
}
