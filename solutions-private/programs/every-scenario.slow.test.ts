/**
 * The reference solutions pass every scenario, and each run is identical in a second process that has already executed
 * other runs. The test of the budgets plays their extra runs.
 */
import { kitRoot } from "../../tester/base/kit-root";
import { sampled, sampleOf } from "../../tester/dev/sample.fixture";
import { labNames, labPart, protocolOfLab, scenariosOf } from "../../tester/course/registry";
import { roleInterface } from "../../tester/course/roles";
import { typecheck } from "../../tester/submission/type-check/typecheck";
import { Pool } from "../../tester/run/child/pool";
import { SpareChildren } from "../../tester/run/child/spare-children";
import { compile, interfaceOf } from "../../tester/run/gate/compile";
import { UNCONFINED } from "../../tester/run/sandbox/sandbox";
import { referenceOf } from "./references";

/** A sample is enough, since any nondeterminism would be in the shared engine. `make test-long` repeats all runs. */
const ONE_IN = 12;

// A short run spends most of its time warming up its child process, so all lab parts share these two sets of children.
const children = [new SpareChildren(UNCONFINED), new SpareChildren(UNCONFINED)];
afterAll(() => children.forEach((each) => each.close()));

/** Lab parts with the same role share a program. */
const checked = new Set<string>();

sampled(test, 5).each(labNames())("lab %s", async (lab) => {
  const impl = referenceOf(lab);
  const { role } = labPart(lab);
  const protocol = protocolOfLab(lab);
  if (!checked.has(`${impl} ${role}`)) {
    const { diagnostics, contract } = typecheck(impl, roleInterface(role), interfaceOf(protocol).replica);
    expect([...diagnostics, ...contract]).toEqual([]);
    checked.add(`${impl} ${role}`);
  }
  const compiled = await compile(impl, role, protocol);
  if (!compiled.ok) throw new Error(`${impl} doesn't compile`);

  const [first, second] = children.map((each) => new Pool(compiled.program, 1, UNCONFINED, kitRoot(), each));
  const runs = scenariosOf(lab).map(({ name }) => ({
    lab,
    scenario: name,
    seed: 7,
    edits: "",
    trace: "never" as const,
  }));
  try {
    const replies = await Promise.all(runs.map((run) => first.run(run)));
    const outcomes = replies.map(({ outcome }) => outcome);
    expect(outcomes.filter(({ verdict }) => verdict !== "pass")).toEqual([]);
    expect(new Set(outcomes.map(({ traceHash }) => traceHash)).size).toBe(runs.length);

    for (const i of sampleOf([...runs.keys()], ONE_IN).reverse()) {
      const { token, traceHash } = outcomes[i];
      expect((await second.run(runs[i])).outcome).toMatchObject({ verdict: "pass", token, traceHash });
    }
  } finally {
    first.close();
    second.close();
  }
});
