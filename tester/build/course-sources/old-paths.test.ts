/** Tests that a lab part written for version 0.2 still builds. */
import { join } from "node:path";
import { compileFunction } from "node:vm";
import { build } from "esbuild";
import { kitRoot } from "../../base/kit-root";
import { currentCourse, useCourse } from "../../course/course";
import type { LabPart } from "../../course/lab-part";
import { scenariosOf } from "../../course/registry";
import { withOldPaths } from "./old-paths";

const RECORD = `import { SETTLE_MS } from "../../tester/cluster/bounds";
import { laws } from "../../tester/checks/laws";
import { reliable } from "../../tester/net/profile";
import basic from "../../tester/scenarios/3a/basic";
import { anotherLeads } from "../../tester/scenarios/change-of-leader";
import { holdVote } from "../../tester/scenarios/held-vote";
import { workloadUnderFaults } from "../../tester/scenarios/partitions-and-blackouts";
import { worth, type LabPart } from "../../tester/scenarios/lab-part";
import { scenario } from "../../tester/scenarios/scenario";
import { SAVED_MS } from "../../tester/scenarios/steer";
import { nameOf } from "../../tester/trace/event";

export const steps = [anotherLeads, holdVote, workloadUnderFaults];
const data = { points: 40, shows: [], servers: 3, network: reliable };
const quiet = scenario(nameOf(0, laws.length), data, ({ cluster }) => cluster.sleep(SETTLE_MS + SAVED_MS));
export default {
  title: "a store", role: "kv", protocol: "raft", standsOn: [], gaps: [], targetCpuMs: 10, teaches: {},
  scenarios: { quiet, basic: worth(60, basic) },
} satisfies LabPart;`;

test("a lab part with old import paths builds, and its role maps to the key/value service", async () => {
  const stdin = { contents: RECORD, resolveDir: join(kitRoot(), "labs", "2a"), loader: "ts" } as const;
  const plugins = [withOldPaths(kitRoot())];
  const { outputFiles } = await build({ stdin, plugins, bundle: true, write: false, format: "cjs" });
  const module = { exports: {} as { default: LabPart } };
  (compileFunction(outputFiles[0].text, ["module"]) as (module: object) => void)(module);
  const course = currentCourse();
  useCourse(() => ({ ...course, parts: { ...course.parts, "9z": module.exports.default } }));
  const ofService = { service: { name: "kv" }, laws: [{ name: "linearizable" }] };
  expect(scenariosOf("9z")).toMatchObject([
    { name: "quiet", title: "S0", points: 40, ...ofService },
    { name: "basic", title: scenariosOf("3a")[0].title, points: 60, ...ofService },
  ]);
});
