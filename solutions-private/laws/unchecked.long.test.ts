/** Tests that no fake passes a further test when a course leaves some laws unchecked. */
import { labPart, scenariosOf } from "../../tester/course/registry";
import { LoadedProgram } from "../../tester/engine/runtime/realm";
import { runOnce } from "../../tester/run/run-once";
import { breaksOnlyUnchecked } from "../../tester/score/run";
import { UNCHECKED_AT_MIT } from "../../tester/go/skeletons/skeleton";
import { buildProgram } from "../programs/build";
import { fakes } from "../programs/fakes/fakes";

const cases = fakes.flatMap((fake) => (fake.protocol ? [] : fake.labs.map((lab) => [fake.name, lab, fake] as const)));

test.each(cases)(
  "%s gains nothing in Lab %s",
  async (_, lab, fake) => {
    const program = await buildProgram(fake, labPart(lab).role);
    const loaded = new LoadedProgram({ ...program, unchecked: UNCHECKED_AT_MIT });
    const gained = [];
    // On one server, a fixed leader is the same as a Raft that saves its role.
    for (const scenario of scenariosOf(lab).filter(({ points, servers }) => points > 0 && servers > 1))
      if (breaksOnlyUnchecked((await runOnce(loaded, scenario, 1, "")).outcome)) gained.push(scenario.name);
    expect(gained).toEqual([]);
  },
  600_000,
);
