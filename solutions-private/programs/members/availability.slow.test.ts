/** Tests who gets Lab 6. */
import { parseLabList } from "../../../tester/build/course-sources/release";
import { labNames, scenariosOf } from "../../../tester/course/registry";
import { canRunOnRealProcesses } from "../../../tester/course/scenario";
import { whyUntestableInLab } from "../../../tester/run/gate/gate";
import { bankOfLab } from "../bank";
import { buildProgram } from "../build";

test("a handout has Lab 6 only if it is named", () => {
  expect(labNames().filter((lab) => !parseLabList(undefined).includes(lab))).toEqual(["6a", "6b"]);
  expect(parseLabList("6")).toEqual(["6a", "6b"]);
});

test("Lab 6 runs only in the simulator", () => {
  expect(["6a", "6b"].flatMap(scenariosOf).filter(canRunOnRealProcesses)).toEqual([]);
});

test("another protocol gets no grade in Lab 6", async () => {
  const [raft, vr] = await Promise.all(["2a", "vr-1"].map((lab) => buildProgram(bankOfLab(lab).variants[0], "raft")));
  expect(whyUntestableInLab(vr, "6a")).toContain("only for Raft");
  expect([whyUntestableInLab(raft, "6a"), whyUntestableInLab(vr, "2b")]).toEqual([undefined, undefined]);
});
