/**
 * Run-time checks that a submission exports the required classes and methods. The type check reports the same problems earlier.
 */

import { REPLICA_METHODS } from "../../trace/replica-methods";
import type { ReplicaClass } from "../entries";

/** A class that a submission must export, with its file and its required methods. */
export interface RequiredClass {
  file: string;
  className: string;
  methods: readonly string[];
}

const REQUIRED_METHODS: string[] = [];
for (const [name, { isOptional }] of Object.entries(REPLICA_METHODS)) if (!isOptional) REQUIRED_METHODS.push(name);

/** Returns the requirements that a protocol's replica must meet when it boots. */
export function requiredClass({ file, className }: ReplicaClass): RequiredClass {
  return { file, className, methods: REQUIRED_METHODS };
}

/** A violation of these requirements, described in one sentence. */
export interface ContractViolation {
  readonly text: string;
}

/** The most recent violation. Violations are recognized by identity, so that the submission can't forge one. */
let latest: ContractViolation | undefined;

/** Creates a violation for the caller to throw. */
export function newViolation(text: string): ContractViolation {
  return (latest = { text });
}

export function isViolation(error: unknown): error is ContractViolation {
  return error !== undefined && error === latest;
}

/** Returns the exported class, or throws a violation if it is missing. */
export function requireClass(
  exports: Record<string, unknown>,
  demand: RequiredClass,
): new (...args: unknown[]) => object {
  const found = exports[demand.className];
  if (typeof found !== "function") throw newViolation(`${demand.file} exports no class ${demand.className}`);
  return found as new (...args: unknown[]) => object;
}

/** Throws a violation unless the instance has or inherits every required method. */
export function requireMethods(instance: object, { className, methods }: RequiredClass): void {
  for (let i = 0; i < methods.length; i++) {
    const name = methods[i]!;
    if (typeof (instance as Record<string, unknown>)[name] !== "function") {
      throw newViolation(`class ${className} has no method ${name}`);
    }
  }
}
