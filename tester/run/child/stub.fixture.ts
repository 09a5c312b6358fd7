/** An empty program and a request, for tests whose child process is a stub. */
import type { Program } from "../../engine/runtime/program";
import { interfaceOf } from "../gate/compile";
import type { RunRequest } from "./child-messages";
import { LONE } from "../toy.fixture";

export const PROGRAM: Program = {
  role: "raft",
  protocol: "raft",
  replica: interfaceOf().replica,
  script: "",
  map: "",
  files: [],
  hash: "",
};

export const REQUEST: RunRequest = { lab: LONE.lab, scenario: LONE.name, seed: 1, edits: "", trace: "never" };

/** The fields that identify that run in a reply. */
export const NAMED = {
  lab: REQUEST.lab,
  scenario: REQUEST.scenario,
  token: "2a/lone-server/1",
  traceHash: "0".repeat(64),
};
