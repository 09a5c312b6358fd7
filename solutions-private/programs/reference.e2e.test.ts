/** The reference solution passes each test of Labs 2 and 3 on one seed. Slow suites add the audits and the walks. */
import { defaultLabs, labPart, scenariosOf } from "../../tester/course/registry";
import { Pool } from "../../tester/run/child/pool";
import { REFERENCE } from "./bank";
import { buildProgram } from "./build";

describe.each([...new Set(defaultLabs().map((lab) => labPart(lab).role))])("the reference's %s", (role) => {
  let pool: Pool;
  beforeAll(async () => {
    pool = new Pool(await buildProgram(REFERENCE, role), 1);
  });
  afterAll(() => pool.close());

  const labs = defaultLabs().filter((lab) => labPart(lab).role === role);
  test.each(labs.flatMap(scenariosOf))("passes $lab/$name", async ({ lab, name }) => {
    const { outcome } = await pool.run({ lab, scenario: name, seed: 1, edits: "", trace: "never" });
    expect([outcome.verdict, outcome.violation]).toEqual(["pass", undefined]);
  });
});
