import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { kitRoot } from "../../../tester/base/kit-root";
import { inScratchFolder } from "../../../tester/base/platform/scratch-folder";
import { readHuntKey } from "../../../tester/grade/hunt/hunt-key";
import { fingerprintOf } from "../../../tester/grade/salt";
import { allMutants } from "../../programs/bank";
import { drawHunt } from "./draw";

const KEY = Buffer.from("a key");
const RELEASED = readHuntKey(join(kitRoot(), "tester/released/files/0.2/hunt-key.json"));
const BUG = { mutant: allMutants.find(({ name }) => name === "two-votes-a-term")!, token: "2a/duelling-candidates/1" };
const students = ["ada", "grace"].map((login) => ({ login, name: "", id: "", section: "" }));

/** Generates a hunt for Ada and Grace in a folder where an earlier release wrote one for Ada. */
function extended(salt: string) {
  return inScratchFolder(async (out) => {
    writeFileSync(join(out, "key.json"), JSON.stringify({ ...RELEASED, salt }));
    const request = { out, lab: "2a", students, key: KEY.toString("hex") };
    return (await drawHunt(request, () => Promise.resolve([BUG]), new AbortController().signal))!.exercises;
  });
}

let notes: jest.SpyInstance;
beforeEach(() => (notes = jest.spyOn(process.stderr, "write").mockReturnValue(true)));
afterEach(() => notes.mockRestore());

test("a hunt announces the slow search for bugs before it starts", async () => {
  const findBugs = () => {
    expect(notes.mock.calls).toEqual([["Choosing the programs. This takes a few seconds for each.\n"]]);
    return Promise.resolve(undefined);
  };
  const request = { lab: "2a", students, key: KEY.toString("hex") };
  await inScratchFolder((out) => drawHunt({ ...request, out }, findBugs, new AbortController().signal));
  expect.assertions(1);
});

test("a hunt from an earlier release accepts a new student, and the others keep their exercises", async () => {
  const [ada, grace] = await extended(fingerprintOf(KEY));
  expect(ada).toEqual(RELEASED.exercises[0]);
  expect(grace).toMatchObject({ folder: "grace", bug: "two-votes-a-term" });
});

test("another salt regenerates all exercises", async () => {
  expect((await extended(RELEASED.salt)).map(({ bug }) => bug)).toEqual(["two-votes-a-term", "two-votes-a-term"]);
});
