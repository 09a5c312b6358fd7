/** A finding about one of Raft's rules. */
import * as general from "../finding";
import type { RuleName } from "./rule";

export type Finding = general.Finding<RuleName>;

export class Findings extends general.Findings<RuleName> {}
