/**
 * Looks up the interface that a submission must implement for a role. A role is `raft`, or the name of a service that
 * runs on Raft, such as `kv`.
 */
import { UsageError } from "../base/usage-error";
import { filesOf, type RoleInterface, type ServiceInterface } from "../engine/runtime/entries";
import type { Role } from "../engine/trace/event";
import { labNames, labPart } from "./registry";

/** Returns the course's services, once for each lab part that has one. */
export function services(): ServiceInterface[] {
  return labNames().flatMap((lab) => labPart(lab).service?.interface ?? []);
}

/** @throws UsageError unless the course has exactly one service of this name */
export function roleInterface(role: Role): RoleInterface {
  if (role === "raft") return role;
  const [found, ...others] = services().filter(({ name }) => name === role);
  if (found === undefined) throw new UsageError(`No lab part of this course has the service "${role}".`);
  if (others.some((other) => JSON.stringify(other) !== JSON.stringify(found)))
    throw new UsageError(`Two different services of this course have the name "${role}": rename one.`);
  return found;
}

/** Returns the files that the course's services are loaded from. */
export function serviceFiles(): string[] {
  return services().flatMap(filesOf);
}
