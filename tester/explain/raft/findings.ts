/** A finding about one of Raft's rules. */
import * as general from "../finding";
import type { RuleName } from "./rule";

export type Finding = general.Finding<RuleName>;

/** The collection that Raft's detectors add their findings to. */
export class Findings extends general.Findings<RuleName> {}
