/** Tests that no fake passes a further test when a course leaves some laws unchecked. */
import { labPart, scenariosOf } from "../../tester/course/registry";
import { Pool } from "../../tester/run/child/pool";
import { SpareChildren } from "../../tester/run/child/spare-children";
import { UNCONFINED } from "../../tester/run/sandbox/sandbox";
import { breaksOnlyUnchecked } from "../../tester/score/run";
import { UNCHECKED_AT_MIT } from "../../tester/go/skeletons/skeleton";
import { buildProgram } from "../programs/build";
import { fakes } from "../programs/fakes/fakes";

const cases = fakes.flatMap((fake) => (fake.protocol ? [] : fake.labs.map((lab) => [fake.name, lab, fake] as const)));

// A run takes almost twice as long inside jest.
const children = new SpareChildren(UNCONFINED);
afterAll(() => children.close());

test.each(cases)(
  "%s gains nothing in Lab %s",
  async (_, lab, fake) => {
    const program = await buildProgram(fake, labPart(lab).role);
    const pool = new Pool({ ...program, unchecked: UNCHECKED_AT_MIT }, 1, UNCONFINED, undefined, children);
    const gained = [];
    // On one server, a fixed leader is the same as a Raft that saves its role.
    for (const { name } of scenariosOf(lab).filter(({ points, servers }) => points > 0 && servers > 1)) {
      const { outcome } = await pool.run({ lab, scenario: name, seed: 1, edits: "", trace: "never" });
      if (breaksOnlyUnchecked(outcome)) gained.push(name);
    }
    pool.close();
    expect(gained).toEqual([]);
  },
  600_000,
);
