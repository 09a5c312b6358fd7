import { runReportOf } from "../explain/run-report";
import { FAILED, resultWith } from "../run/result.fixture";
import { rowOf } from "./test-row";

test("a failure report starts with the diagnosis, and isn't truncated on a narrow page", () => {
  const runReport = runReportOf(FAILED, {
    broken: [{ n: 1, atUs: 0, rule: "a", words: "a server votes once", source: "", servers: [0], what: "S0 votes" }],
    facts: [],
    story: [],
    waiting: [],
    hidden: [],
    readAgain: `${"a long hint ".repeat(30)}ends`,
  });
  const { report } = rowOf({ ...resultWith([FAILED], { verdict: "fail" }), runReport }, 40);
  expect(report).toMatch(/^ {2}Broken first: [^]*labs\/2a[^]*ends\n[^]*Broken law: [^]*Replay: /);
});
