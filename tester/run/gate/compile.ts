/** Compiles a submission for a named protocol. */
import { compile as compileFor, type Compiled, type Origin, type Role } from "../../submission/compiler/compile";
import type { ProtocolInterface } from "../../engine/runtime/entries";
import { protocolOf } from "../../protocols/protocols";
import { defaultProtocol } from "../../course/registry";
import { roleInterface } from "../../course/roles";

export { HUNT_FILE } from "../../engine/runtime/entries";

/** Returns a protocol's required interface, as plain data that can be sent to another process. */
export function interfaceOf(protocol = defaultProtocol()): ProtocolInterface {
  const { name, replica } = protocolOf(protocol);
  return { name, replica };
}

export function compile(origin: Origin, role: Role, protocol?: string, isDebugged = false): Promise<Compiled> {
  return compileFor(origin, roleInterface(role), interfaceOf(protocol), isDebugged);
}
