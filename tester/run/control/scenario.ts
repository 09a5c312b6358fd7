/** The run with which the kit tests the machine. It belongs to no lab part and demands nothing, so no setting changes it. */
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

/** With its trace, so that a long answer crosses the pipe and is checked. */
export const CONTROL_REQUEST: RunRequest = {
  lab: CONTROL.lab,
  scenario: CONTROL.name,
  seed: 1,
  edits: "",
  trace: "always",
};
