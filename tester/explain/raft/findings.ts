/** What Raft's detectors find: breaches of Raft's own rules. */
import * as general from "../finding";
import type { RuleName } from "./rule";
import type { Detector } from "./world";

export type Finding = general.Finding<RuleName>;

/** Where they say so. */
export class Findings extends general.Findings<RuleName> {}

/** Makes a detector that tells its findings. */
export type DetectorOf = (findings: Findings, servers: number) => Detector;
