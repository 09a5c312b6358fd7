/** Runs a suite in child processes. This is separate from suite/suite.ts, which also runs in a browser. */
import { endsAtGoals } from "../course/tiers";
import { detectLanguage } from "../submission/sources";
import { withLongWaits } from "./child/long-wait";
import { Pool } from "./child/pool";
import { SpareChildren } from "./child/spare-children";
import type { WarmChecker } from "./gate/warm-checker";
import type { SuiteResult } from "./result";
import type { Confinement } from "./sandbox/sandbox";
import { runSuiteWith } from "./suite/suite";
import type { SuiteListener, SuiteOptions } from "./suite/options";

/** The processes that are reused across suites of one student's code. esbuild keeps its own process alive. */
export class WarmProcesses {
  readonly children: SpareChildren;

  /** @param checker a reusable type checker, for commands that check the code repeatedly */
  constructor(
    confinement: Confinement,
    readonly checker?: WarmChecker,
  ) {
    this.children = new SpareChildren(confinement);
  }

  close(): void {
    this.children.close();
    this.checker?.close();
  }
}

/** Like {@link runSuiteWith}, with child processes as the runners. */
export function runSuite(
  options: SuiteOptions,
  listener: SuiteListener = {},
  warm?: WarmProcesses,
): Promise<SuiteResult> {
  const { jobs, scenarios } = options;
  const quick = detectLanguage(options.impl)?.quickSeeds;
  const pools: Pool[] = [];
  const suite = runSuiteWith(
    {
      ...options,
      scenarios: scenarios.map((test) =>
        quick === undefined || endsAtGoals(test, "quick") ? test : { ...test, quick },
      ),
      checker: warm?.checker,
      prepare: (runs) => warm?.children.fill(runs),
      newRunner: (program, confinement) => {
        pools.push(new Pool(program, jobs, confinement, undefined, warm?.children));
        return pools.at(-1)!;
      },
    },
    listener,
  );
  return listener.waiting ? withLongWaits(suite, () => pools.flatMap(({ waits }) => waits), listener.waiting) : suite;
}
