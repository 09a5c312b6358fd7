import { runReportOf } from "../explain/run-report";
import { FAILED, resultWith } from "../run/result.fixture";
import { rowOf } from "./test-row";

test("a failure report has the diagnosis, and isn't truncated on a narrow page", () => {
  const runReport = runReportOf(FAILED, {
    broken: [{ n: 1, atUs: 0, rule: "a", words: "a server votes once", source: "", servers: [0], what: "S0 votes" }],
    facts: [{ kind: "count", text: `${"a long fact ".repeat(30)}ends` }],
    story: [],
    waiting: [],
    hidden: [],
    readAgain: "",
  });
  const { report } = rowOf({ ...resultWith([FAILED], { verdict: "fail" }), runReport }, 40);
  expect(report).toMatch(/Broken law: [^]*Broken first: [^]*ends\n[^]*Replay: /);
});
