import { Findings } from "./finding";

test("for a repeatedly broken rule, the first and last violations are kept", () => {
  const findings = new Findings<"rule" | "other", string>();
  for (let n = 1; n <= 1_000; n++) findings.add("rule", { n, atUs: n }, [0], "again");
  findings.add("other", { n: 1_001, atUs: 1_001 }, [0], "once");
  const kept = findings.all.map(({ n }) => n);
  expect(kept).toHaveLength(51);
  expect(kept.slice(0, 2)).toEqual([1, 2]);
  expect(kept.slice(-3)).toEqual([999, 1_000, 1_001]);
});
