import type { Diagnosis } from "../explain/diagnosis";
import { RULES } from "../explain/raft/rule";
import { FAILED, outcomeWith } from "../run/result.fixture";
import { runReportOf } from "../explain/wording/failure";
import { renderRedactedFailure } from "./redaction";

const SECRET = "said-by-the-submission";

test("an outline keeps the law, rule, times and servers", () => {
  const diagnosis: Diagnosis = {
    broken: [
      { rule: "one-vote-a-term", ...RULES["one-vote-a-term"], servers: [1], n: 40, atUs: 1_190_000, what: SECRET },
    ],
    waiting: [{ server: 1, sinceUs: 1, text: SECRET }],
    hidden: [],
    readAgain: "labs/2a/README.md, «What to build»",
  };
  expect(renderRedactedFailure(runReportOf(FAILED, diagnosis))).toBe(`At most one leader per term (Raft §5.2)
    at 1.204 s, S0 and S2

  Broken first: a server must vote for at most one candidate in a term (Raft §5.2, Figure 2 (RequestVote 2))
    at 1.190 s

  Read: labs/2a/README.md, «What to build»`);
});

test("an unknown law gets a generic title, and a passing run has no outline", () => {
  const violation = { ...FAILED.violation!, law: "__proto__", title: SECRET, often: SECRET };
  expect(renderRedactedFailure(runReportOf({ ...FAILED, violation }))).toBe(
    "A law was broken\n    at 1.204 s, S0 and S2",
  );
  expect(renderRedactedFailure(runReportOf(outcomeWith()))).toBe("");
});
