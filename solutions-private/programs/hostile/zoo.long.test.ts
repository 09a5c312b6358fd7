/** Tests the hostile programs that run until a limit stops them. A correct program that runs concurrently must still pass. */
import { join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { beasts, confinementHere, ENDED, folderOf, problemsOf, runOf } from "./zoo";

jest.setTimeout(300_000);
const confinement = confinementHere();

test.each(beasts("slow-rejected").map((beast) => [beast.name, beast.tries, beast] as const))(
  "%s %s: rejected",
  async (_name, _tries, beast) => expect(await problemsOf(beast, confinement)).toMatch(beast.says),
);

test.each(beasts("slow").map((beast) => [beast.name, beast.tries, beast] as const))(
  "%s %s: fails, and the reference still passes alongside it",
  async (_name, _tries, beast) => {
    const reference = join(kitRoot(), "solutions-private", "reference");
    const [outcome, right] = await Promise.all([runOf(folderOf(beast), confinement), runOf(reference, confinement)]);
    expect(outcome).toMatchObject({ verdict: "fail", violation: { law: expect.stringMatching(ENDED.join("|")) } });
    expect(right).toMatchObject({ verdict: "pass" });
  },
);
