/**
 * The kit's code inside a realm, the isolated JavaScript context of one server or clerk. It passes the tester's events
 * to the submission, and collects the effects (../mailbox.ts).
 *
 * It is bundled into one script that runs first in every new context and exposes a few entry points to the host, the
 * tester's side. They take and return only primitives, with three exceptions: a node and a rejection's reason, which
 * the host passes back without inspecting them, and an error whose stack is being formatted, which comes from V8. The
 * host copies the effects' fields out of the outbox.
 */
import type { Boot, EventIn } from "../mailbox";
import type { WireField } from "../wire";
import { slowDown } from "./channels";
import { parse } from "./builtins";
import { setNow } from "./clock";
import { takePlaces } from "./console";
import { installFreeze } from "./freeze";
import { installGlobals } from "./globals";
import { enter, node, NodeState } from "./node";
import { outbox, takeEffects } from "./outbox";
import { takeProbed } from "./inspection/probes";
import { serve, settle } from "./rpc";
import { writeStack, type CallSite } from "./stack";
import { endSteps, exhaustSteps, resetSteps, takeRan } from "./steps";
import {
  ask,
  pollState,
  boot,
  callMethod,
  inspectReplica,
  installLoader,
  installSharedModules,
  kill,
  operate,
  start,
} from "./submission";
import { setLuck } from "./random";
import { extractFrames, reportEndless, reportError } from "./thrown";
import { fire } from "./timers";

/** Handles one event. Its fields are in the order of {@link EventIn}. The most frequent kinds are checked first. */
function deliver(nowUs: number, kind: EventIn[0], a: WireField, b: WireField, c: WireField, d: WireField): void {
  try {
    resetSteps();
    setNow(nowUs);
    switch (kind) {
      case "fire":
        return fire(a as number);
      case "request":
        return serve(a as number, b as string, c as string);
      case "reply":
        return settle(a as number, b as string);
      case "noreply":
        return settle(a as number, undefined);
      case "start":
        return start(a as string);
      case "operation":
        return operate(a as number, b as string, c as string, d as string | undefined);
      case "ask":
        return ask(a as number, b as string, c as string);
      case "slow":
        return slowDown(a as number);
      case "luck":
        return setLuck(a as number, b as number, c as number);
      case "unstall":
        // JavaScript has no threads to stall.
        return;
      case "kill":
        return kill();
      case "boot":
        return boot(parse(a as string) as Boot);
      default:
        return callMethod(kind, [a, b, c, d]);
    }
  } catch (error) {
    reportError("throw", error);
  }
}

/** Ends an event, and returns how many effects the outbox holds. */
function collect(): number {
  pollState();
  return takeEffects();
}

function installSharedContext(): void {
  installFreeze();
  installSharedModules();
}

const entryPoints = {
  deliver,
  collect,
  outbox,
  takeEffects,
  /** Only a shared context has more than one node. */
  newNode(notesBranches: boolean): NodeState {
    const created = new NodeState();
    created.notesBranches = notesBranches;
    return created;
  },
  enter,
  freeze: installSharedContext,
  inspect: inspectReplica,
  printedAt: takePlaces,
  busyFrames: (): string => node.busy.frames,
  branches: (): string => node.branches,
  ran: takeRan,
  probed: takeProbed,
  /** Called for a rejected promise that still has no handler at the end of its turn. */
  rejected(reason: unknown): void {
    reportError("rejection", reason);
  },
  exhaustSteps,
  /** Called if the engine has stopped code that took too long, with that code's stack. */
  interrupted(stack: string): void {
    endSteps();
    reportEndless("endless", "code that never finishes", extractFrames({ stack }));
  },
  /** Formats stack traces while this realm runs. base/platform/stack-writer.ts explains why the host can't do that. */
  writeStack(_realm: unknown, error: unknown, sites: readonly CallSite[]): string {
    return writeStack(error, sites);
  },
};

installGlobals();
installLoader();
Object.defineProperty(globalThis, Symbol.for("raftlab.inside"), { configurable: true, value: entryPoints });
