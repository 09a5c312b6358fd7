/** The messages between the tester and the process that checks types. */
import type { ProtocolInterface, RoleInterface } from "../../engine/runtime/entries";
import type { TypeErrors } from "./typecheck";

/** The result of the type check, or the error with which the compiler crashed on the submission. */
export type TypecheckReply = TypeErrors | { broken: string };

export interface TypecheckRequest {
  role: RoleInterface;
  protocol: ProtocolInterface;
  /** The submission's folder, or its files in base64 by name. A checker for a whole class can see no folder. */
  origin: string | Record<string, string>;
}
