import { runReportOf } from "../explain/wording/failure";
import { FAILED, resultWith } from "../run/result.fixture";
import { buildTestRow } from "./test-row";

test("only a failure without a page has a report, which isn't truncated in a narrow pane", () => {
  const runReport = runReportOf(FAILED, {
    broken: [
      { n: 1, atUs: 0, rule: "a", words: "a server must vote once", source: "", servers: [0], what: "S0 votes" },
    ],
    facts: [{ kind: "count", text: `${"a long fact ".repeat(30)}ends` }],
    story: [],
    waiting: [],
    hidden: [],
    readAgain: "",
  });
  const result = { ...resultWith([FAILED], { verdict: "fail" }), runReport };
  const { report } = buildTestRow({ ...result, trace: undefined }, 40);
  expect(buildTestRow({ ...result, trace: "" }, 40)).toMatchObject({
    report: "",
    hasPage: true,
    cause: "A server must vote once.",
  });
  expect(report).toMatch(/Broken law: [^]*Broken first: [^]*ends\n[^]*Replay: /);
});
