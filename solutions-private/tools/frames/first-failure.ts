/** Finds the failure that `make test-…` would show for a mistake, with its inspected replay. */
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";
import { inScratchFolder } from "../../../tester/base/platform/scratch-folder";
import { sha256 } from "../../../tester/base/platform/sha256";
import { writeWholeFile } from "../../../tester/base/whole-file";
import { chooseSeeds } from "../../../tester/cli/choose";
import { scenariosOf } from "../../../tester/course/registry";
import { withRunReport } from "../../../tester/explain/explain";
import { chooseFirstToFix, firstToFix } from "../../../tester/explain/first-to-fix";
import type { ScenarioResult } from "../../../tester/run/result";
import { runSuite } from "../../../tester/run/suite-in-children";
import type { Mistake } from "./mistakes";

/** A failure, or why there is none. */
export type FirstFailure = ScenarioResult | "passes" | "has errors";

export function findFirstFailure({ files, lab }: Mistake): Promise<FirstFailure> {
  return inScratchFolder(async (impl) => {
    for (const [path, text] of Object.entries(files)) writeWholeFile(join(impl, path), text);
    const stop = new AbortController();
    let first: ScenarioResult | undefined;
    const tests = { impl, scenarios: scenariosOf(lab), seeds: chooseSeeds(undefined, undefined), base: 1, jobs: 1 };
    const { scenarios, problems, fault } = await runSuite(
      { ...tests, keepGoing: false, chooseFirst: chooseFirstToFix, inspects: "failed", signal: stop.signal },
      {
        early: (failure) => {
          first = failure;
          stop.abort();
        },
      },
    );
    if (first === undefined && fault !== undefined) throw new Error(fault);
    first ??= firstToFix(scenarios.map(withRunReport));
    return first?.verdict === "fail" ? first : problems.length > 0 ? "has errors" : "passes";
  });
}

/** Like {@link findFirstFailure}, but keeps the result in a folder, and reuses it. */
export async function keepFirstFailure(mistake: Mistake, folder: string): Promise<FirstFailure> {
  const file = join(folder, `${sha256([mistake.lab, JSON.stringify(mistake.files)]).slice(0, 16)}.json.gz`);
  if (!existsSync(file)) writeWholeFile(file, gzipSync(JSON.stringify(await findFirstFailure(mistake)), { level: 1 }));
  return JSON.parse(gunzipSync(readFileSync(file)).toString()) as FirstFailure;
}
