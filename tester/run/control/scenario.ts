/**
 * The scenario that the kit uses to test the machine. It belongs to no lab part and has no checks, so no setting
 * affects it.
 */
import { reliable } from "../../engine/net/profile";
import type { Scenario } from "../../course/scenario";
import type { RunRequest } from "../child/child-messages";

const STEP_MS = 300;

export const CONTROL: Scenario = {
  lab: "control",
  name: "control",
  role: "raft",
  title: "the control run",
  points: 0,
  shows: [],
  servers: 3,
  network: reliable,
  async body({ cluster }) {
    await cluster.sleep(STEP_MS);
    cluster.crash(0);
    await cluster.sleep(STEP_MS);
    await cluster.restart(0);
    await cluster.sleep(STEP_MS);
  },
};

/** The control run's request. It includes the trace, so that a long reply crosses the pipe and is validated. */
export const CONTROL_REQUEST: RunRequest = {
  lab: CONTROL.lab,
  scenario: CONTROL.name,
  seed: 1,
  edits: "",
  trace: "always",
};
