import { describeChanges, type Provenance } from "./provenance";

function gradedWith(settings: object): Provenance {
  return { kit: { version: "1", hash: "k", nodeMajor: 20 }, runsAll: false, labs: [], submissions: [], settings };
}

test("a change of the defaults is named first, but only if both gradings recorded theirs", () => {
  const now = gradedWith({ defaults: "0.5" });
  expect(describeChanges(gradedWith({ defaults: "0.3" }), now)[0]).toMatch(/defaults .*: 0.5 instead of 0.3$/);
  expect(describeChanges(gradedWith({}), now)).toEqual([expect.stringMatching(/^different settings/)]);
});
