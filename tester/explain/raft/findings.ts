/** What Raft's detectors find: breaches of Raft's own rules. */
import * as general from "../finding";
import type { RuleName } from "./rule";

export type Finding = general.Finding<RuleName>;

/** Where they say so. */
export class Findings extends general.Findings<RuleName> {}
