/** Tests who gets Lab 6. */
import { labsFrom } from "../../../tester/build/course-sources/release";
import { labNames, scenariosOf } from "../../../tester/course/registry";
import { canBeReal } from "../../../tester/course/scenario";
import { gapInLab } from "../../../tester/run/gate/gate";
import { bankOfLab } from "../bank";
import { buildProgram } from "../build";

test("a handout has Lab 6 only if it is named", () => {
  expect(labNames().filter((lab) => !labsFrom(undefined).includes(lab))).toEqual(["6a", "6b"]);
  expect(labsFrom("6")).toEqual(["6a", "6b"]);
});

test("Lab 6 runs only in the simulator", () => {
  expect(["6a", "6b"].flatMap(scenariosOf).filter(canBeReal)).toEqual([]);
});

test("another protocol gets no grade in Lab 6", async () => {
  const [raft, vr] = await Promise.all(["2a", "vr-1"].map((lab) => buildProgram(bankOfLab(lab).variants[0], "raft")));
  expect(gapInLab(vr, "6a")).toContain("only for Raft");
  expect([gapInLab(raft, "6a"), gapInLab(vr, "2b")]).toEqual([undefined, undefined]);
});
