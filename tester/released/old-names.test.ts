/** Checks that the deprecated names in `raftlab/kit` mean the same as their replacements. */
import { handRulesOf } from "../course/by-hand";
import { dependenciesOf, fieldsFromPart } from "../course/lab-part";
import { labPart } from "../course/registry";
import { canRunOnRealProcesses, faultsOf } from "../course/scenario";
import { LoneCluster, silent } from "../engine/cluster/lone-cluster.fixture";
import * as kit from "../kit";
import { traitsOf } from "../course/test-traits";

const body = () => Promise.resolve();
const roundsOf = (part: kit.LabPart) => fieldsFromPart(part, { continuations: true }).abilities?.continuationRounds;

test.each([
  ["worth", "withPoints"],
  ["isUnasked", "isUnsolicited"],
  ["untilItAsks", "untilRequestFrom"],
  ["betweenSaveAndWord", "betweenSaveAndSend"],
  ["betweenWordAndSave", "betweenSendAndSave"],
] as const)("%s is %s", (old, now) => {
  const exported = { ...kit };
  expect(exported[old]).toBe(exported[now]);
});

describe.each(["promises", "faults"])("a scenario's %s", (field) => {
  const builtIn = labPart("2a").scenarios["re-election"];
  const faults = ["restart", "hold"];

  test("can be read under both names", () => {
    const both = { faults, promises: faults };
    expect(kit.myScenario("new", { servers: 3, [field]: faults }, body)).toMatchObject(both);
    expect(kit.scenario("copy", { ...builtIn, [field]: faults }, body)).toMatchObject(both);
  });

  test("can be overridden in a spread", () => {
    const changed = { ...builtIn, lab: "2a", name: "changed", [field]: faults };
    const { mayRestart } = handRulesOf(kit.lab({ title: "ours", scenarios: { changed } }));
    expect([canRunOnRealProcesses(changed), traitsOf(changed).restarts, mayRestart]).toEqual([false, true, true]);
    expect(faultsOf({ ...builtIn, [field]: undefined })).toEqual([]);
  });
});

test.each([
  { standsOn: ["2a"], sequels: 3 },
  { dependsOn: ["2a"], continuationRounds: 3 },
])("a lab part can set and override %j", (fields) => {
  const both = { standsOn: ["2a"], dependsOn: ["2a"], sequels: 3, continuationRounds: 3 };
  expect(kit.lab({ title: "ours", ...fields })).toMatchObject(both);
  const changed = { ...labPart("px-2"), ...fields };
  expect([dependenciesOf(changed), roundsOf(changed)]).toEqual([["2a"], 3]);
});

test("cluster.dice is cluster.rng", () => {
  const { cluster } = new LoneCluster(silent);
  const dice: kit.ScenarioDice = cluster.dice;
  expect(dice).toBe(cluster.rng);
});
