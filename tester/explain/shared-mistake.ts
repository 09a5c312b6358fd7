/** The mistakes that the diagnosis of any protocol may find. */
import type { Violation } from "../laws/violation";
import type { ForeignSnapshot } from "./foreign-snapshot";
import type { ServiceMistake } from "./service/mistakes";

export type SharedMistake =
  | ServiceMistake
  | ForeignSnapshot
  /** The violation itself shows the mistake. */
  | { kind: "violation"; violation: Violation };
