/**
 * A test helper that runs one realm in its own process, outside the test runner. It reads `{program, boot, events}` as
 * JSON from its first argument, and prints the effects of each event.
 *
 * This is needed because Jest replaces `process`, so Node emits no `unhandledRejection` on it, and because Jest's async
 * storage attaches host objects to every promise.
 */
import { enableStackWriters } from "../../base/platform/stack-writer";
import { LoneServer } from "./lone-server.fixture";
import type { Program } from "./program";
import type { Boot, Effect, EventIn } from "./mailbox";

export interface ChildInput {
  program: Program;
  boot: Partial<Boot>;
  /** The events after the boot. */
  events: EventIn[];
}

async function main(): Promise<void> {
  enableStackWriters();
  const { program, boot, events } = JSON.parse(process.argv[2]!) as ChildInput;
  const server = new LoneServer(program);
  const effects: Effect[][] = [await server.boot(boot)];
  for (const event of events) effects.push(await server.event(...event));
  console.log(JSON.stringify(effects));
}

void main();
