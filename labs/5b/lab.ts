/** The definition of Lab 5B: its service, settings and tests. */
import { lab } from "raftlab/kit";
import { GO_LABS_SERVICE } from "../shared/go-labs";
import { SHARDED } from "../shared/sharded/service";
import groupsDown from "./scenarios/groups-down";
import nothingToFinish from "./scenarios/nothing-to-finish";
import recover from "./scenarios/recover";
import recoverWithClerks from "./scenarios/recover-with-clerks";
import crashAfterEachMessage from "./scenarios/crash-after-each-message";
import crashesInARow from "./scenarios/crashes-in-a-row";
import lostRepliesOfTheStore from "./scenarios/lost-replies-of-the-store";

export default lab({
  ...SHARDED,
  title: "a controller that fails",
  dependsOn: ["5a"],
  gaps: ["starter/versioned/controller.ts"],
  steps: [
    {
      title: "write an `initController` that does nothing",
      details: "These tests check your code from Lab 5A.",
      tests: ["nothing-to-finish", "groups-down"],
    },
    { title: "let a new controller finish the change of an old one", tests: ["recover", "crash-after-each-message"] },
    { title: "handle `ErrMaybe` from the store", tests: ["lost-replies-of-the-store"] },
  ],
  scenarios: {
    "groups-down": groupsDown,
    "nothing-to-finish": nothingToFinish,
    recover,
    "recover-with-clerks": recoverWithClerks,
    "crash-after-each-message": crashAfterEachMessage,
    "crashes-in-a-row": crashesInARow,
    "lost-replies-of-the-store": lostRepliesOfTheStore,
  },
  scopes: { "go-labs": GO_LABS_SERVICE },
});
