/** The definition of Lab 5C: its service, settings and tests. */
import { lab } from "raftlab/kit";
import { GO_LABS_SERVICE } from "../shared/go-labs";
import { SHARDED } from "../shared/sharded/service";
import rivals from "./scenarios/rivals";
import rivalsUnreliable from "./scenarios/rivals-unreliable";
import twoClaims from "./scenarios/two-claims";
import lateProposal from "./scenarios/late-proposal";
import oldControllerReturns from "./scenarios/old-controller-returns";
import comebacks from "./scenarios/comebacks";
import comebacksUnreliable from "./scenarios/comebacks-unreliable";
import comebacksWithClerks from "./scenarios/comebacks-with-clerks";
import comebacksWithClerksUnreliable from "./scenarios/comebacks-with-clerks-unreliable";
import overtakenAtEachMessage from "./scenarios/overtaken-at-each-message";
import lappedAtEachMessage from "./scenarios/lapped-at-each-message";
import oldControllerFindsItsChangeDone from "./scenarios/old-controller-finds-its-change-done";

export default lab({
  ...SHARDED,
  title: "rival controllers",
  dependsOn: ["5b"],
  steps: [
    { title: "ignore a proposal that is late", tests: ["late-proposal"] },
    { title: "let only one of several proposals win", tests: ["rivals", "two-claims"] },
    {
      title: "check what a delayed controller does when it resumes",
      tests: ["comebacks", "overtaken-at-each-message"],
    },
    { title: "let that controller return even if a group is gone", tests: ["old-controller-returns"] },
  ],
  scenarios: {
    rivals,
    "rivals-unreliable": rivalsUnreliable,
    "two-claims": twoClaims,
    "late-proposal": lateProposal,
    "old-controller-returns": oldControllerReturns,
    comebacks,
    "comebacks-unreliable": comebacksUnreliable,
    "comebacks-with-clerks": comebacksWithClerks,
    "comebacks-with-clerks-unreliable": comebacksWithClerksUnreliable,
    "overtaken-at-each-message": overtakenAtEachMessage,
    "lapped-at-each-message": lappedAtEachMessage,
  },
  scopes: {
    "go-labs": {
      ...GO_LABS_SERVICE,
      beyond: {
        "old-controller-returns": "when an old controller returns, all the groups that it contacts are still running.",
      },
      scenarios: { "old-controller-finds-its-change-done": oldControllerFindsItsChangeDone },
    },
  },
});
