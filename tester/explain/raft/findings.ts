/** A finding about one of Raft's rules. */
import * as general from "../finding";
import type { RuleName } from "./rule";

export type RaftFinding = general.Finding<RuleName>;

export class RaftFindings extends general.Findings<RuleName> {}
