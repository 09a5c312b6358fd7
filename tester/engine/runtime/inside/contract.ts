/**
 * Run-time checks that a submission has the required classes and methods. The type check usually catches these first.
 */

import { REPLICA_METHODS } from "../../trace/replica-methods";
import type { ReplicaClass } from "../entries";
import { node, type ContractViolation } from "./node";

export interface RequiredClass {
  file: string;
  className: string;
  methods: readonly string[];
}

const REQUIRED_METHODS: string[] = [];
for (const [name, { isOptional }] of Object.entries(REPLICA_METHODS)) if (!isOptional) REQUIRED_METHODS.push(name);

export function requiredClass({ file, className }: ReplicaClass): RequiredClass {
  return { file, className, methods: REQUIRED_METHODS };
}

export function newViolation(text: string): ContractViolation {
  node.violation = { text };
  return node.violation;
}

export function isViolation(error: unknown): error is ContractViolation {
  return error !== undefined && error === node.violation;
}

export function requireClass(
  exports: Record<string, unknown>,
  required: RequiredClass,
): new (...args: unknown[]) => object {
  const found = exports[required.className];
  if (typeof found !== "function") throw newViolation(`${required.file} exports no class ${required.className}`);
  return found as new (...args: unknown[]) => object;
}

export function requireMethods(instance: object, { className, methods }: RequiredClass): void {
  for (let i = 0; i < methods.length; i++) {
    const name = methods[i]!;
    if (typeof (instance as Record<string, unknown>)[name] !== "function") {
      throw newViolation(`class ${className} has no method ${name}`);
    }
  }
}
