/**
 * Runs a compiled submission in V8. A realm holds one boot of one server, or one clerk, in a `node:vm` context that
 * isolates it from the host (the tester's own code) and from all other nodes. For speed, realms may instead share one
 * frozen context (inside/freeze.ts).
 *
 * Freezing makes a few operations up to ten times slower, such as matching a regular expression, or growing an array by
 * assigning to an index. But sharing without freezing, even for audits and walks only, would let a program avoid their
 * deductions by keeping its state in a prototype. And a context for each server, checked for changes before it is
 * reused, is slow, because V8 optimizes code separately in each context.
 */
import { builtPath } from "../../base/outputs";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { constants, createContext, Script } from "node:vm";
import { endEventNow, setRejectionHandler } from "../../base/platform/end-of-event";
import { usePortablePow } from "../../base/platform/portable-pow";
import { installStackWriter, restoreHostStackWriter, type StackWriter } from "../../base/platform/stack-writer";
import type { Program } from "./program";
import { EffectReader } from "./effect-reader";
import { INSIDE_NAME, SUBMISSION_NAME, TAKE_ENTRY_POINTS } from "./entries";
import { kitRoot } from "../../base/kit-root";
import type { Bootable, Effect, EventIn, Mailbox } from "./mailbox";
import type { WireField } from "./wire";

/**
 * The entry points that the code inside the realm exposes to its host (inside/main.ts). The host passes only
 * primitives.
 */
interface EntryPoints {
  deliver(nowUs: number, kind: WireField, a: WireField, b: WireField, c: WireField, d: WireField): void;
  /** Returns the number of effects in the outbox. */
  collect(): unknown;
  outbox: Readonly<Record<number, unknown>>;
  /** Like `collect`, but calls none of the submission's code. */
  takeEffects(): unknown;
  newNode(notesBranches: boolean): unknown;
  /** Makes the other entry points act on this node. */
  enter(node: unknown): void;
  freeze(): void;
  inspect(): string;
  printedAt(): string;
  busyFrames(): string;
  branches(): string;
  ran(): string;
  probed(): string;
  rejected(reason: unknown): void;
  writeStack: StackWriter;
}

/** The kit's own scripts, which all programs in a process share. */
let kitScripts: { inside: Script; takeEntryPoints: Script } | undefined;

function loadKitScripts(): { inside: Script; takeEntryPoints: Script } {
  kitScripts ??= {
    inside: new Script(readFileSync(join(kitRoot(), builtPath("inside.js")), "utf8"), { filename: INSIDE_NAME }),
    takeEntryPoints: new Script(TAKE_ENTRY_POINTS, { filename: INSIDE_NAME }),
  };
  return kitScripts;
}

/** A new `node:vm` context that contains the kit's script and the submission's, but hasn't run any of its modules. */
class Context {
  readonly entryPoints: EntryPoints;
  /** The realm that the entry points act on, and whether it is in the middle of an event. */
  private current: Realm | undefined;
  isInEvent = false;

  constructor(
    script: Script,
    readonly reader: EffectReader,
    readonly isFrozen = false,
  ) {
    const { inside, takeEntryPoints } = loadKitScripts();
    // In an ordinary context, including jest's, looking up a built-in is 250 to 400 times slower.
    const context = createContext(constants.DONT_CONTEXTIFY, { codeGeneration: { strings: false, wasm: false } });
    inside.runInContext(context);
    // Copy the object, so that it has the same shape in all contexts and V8 can read it faster.
    this.entryPoints = { ...(takeEntryPoints.runInContext(context) as EntryPoints) };
    script.runInContext(context);
    if (isFrozen) this.entryPoints.freeze();
  }

  /**
   * Makes the entry points act on a realm's node. Switching during an event is an error, because the previous realm's
   * pending microtasks would then act as the new node.
   */
  enter(realm: Realm, node: unknown): EntryPoints {
    if (this.current !== realm) {
      if (this.isInEvent) throw new Error("two realms of one context are handling events at once");
      this.current = realm;
      this.entryPoints.enter(node);
    }
    return this.entryPoints;
  }
}

/** A program that is parsed once and runs in many realms, which share the code that V8 compiles. */
export class LoadedProgram implements Bootable {
  private readonly script: Script;
  private readonly reader: EffectReader;
  private withProbes: LoadedProgram | undefined;
  private shared: Context | undefined;

  constructor(readonly program: Program) {
    usePortablePow(program.script);
    this.script = new Script(program.script, { filename: SUBMISSION_NAME });
    this.reader = new EffectReader(program);
  }

  realm(isInspected = false): Realm {
    const { program } = this;
    if (!isInspected || program.inspected === undefined) return new Realm(new Context(this.script, this.reader), true);
    return (this.withProbes ??= new LoadedProgram({ ...program, ...program.inspected })).realm();
  }

  readonly sharedRealm = (notesBranches = false): Realm => {
    // If an error has ended a run in the middle of an event, that event's effects are still in the outbox.
    if (this.shared === undefined || this.shared.isInEvent)
      this.shared = new Context(this.script, new EffectReader(this.program, true), true);
    return new Realm(this.shared, notesBranches);
  };
}

/**
 * One node in a context. Its first event must be `boot`, which gives it its own copy of the submission's modules,
 * unless they hold no state.
 *
 * No host object enters the context, and only copies of primitives leave it. The exceptions are the node's state and
 * the reason of a rejected promise, which the host passes straight back without inspecting them.
 */
export class Realm implements Mailbox {
  onWarning: Mailbox["onWarning"];
  private readonly node: unknown;
  private readonly reader: EffectReader;

  constructor(
    private readonly context: Context,
    notesBranches: boolean,
  ) {
    this.node = context.entryPoints.newNode(notesBranches);
    this.reader = context.reader;
  }

  private get entryPoints(): EntryPoints {
    return this.context.enter(this, this.node);
  }

  deliver(nowUs: number, event: EventIn): void {
    const { deliver, rejected, writeStack } = this.entryPoints;
    this.context.isInEvent = true;
    // From now on, unhandled promise rejections are reported to this realm.
    setRejectionHandler(rejected);
    // The stack writer stays installed until `collect`, because the event's microtasks run after this function returns.
    installStackWriter(writeStack);
    const fields: readonly WireField[] = event;
    deliver(nowUs, fields[0], fields[1], fields[2], fields[3], fields[4]);
  }

  collect(): Effect[] {
    const { outbox, collect } = this.entryPoints;
    // A frozen context keeps the stack writer, since no code of the submission can run when it formats a host's error.
    const count = this.context.isFrozen ? collect() : this.withStackWriter(collect);
    const effects = this.reader.read(outbox, count, this.onWarning);
    if (this.context.isFrozen) this.finishGetState();
    this.context.isInEvent = false;
    return effects;
  }

  /**
   * Runs the microtasks that `getState` has queued, which would otherwise run as the next node of the shared context.
   * Throws if they have effects: such a program needs a context of its own, where the effects wait for this node's next
   * turn.
   */
  private finishGetState(): void {
    if (!endEventNow() || this.entryPoints.takeEffects() !== 0) throw new Error("a node may have acted out of turn");
  }

  /** Parses effects from untrusted JSON. The fuzzer calls this with its own input. */
  readJson(text: string): Effect[] {
    return this.reader.readJson(text);
  }

  inspect(): string {
    return this.withStackWriter(this.entryPoints.inspect);
  }

  printedAt(): string[] {
    return this.reader.places(this.withStackWriter(this.entryPoints.printedAt));
  }

  busyFrames(): string[] {
    return this.reader.frames(this.withStackWriter(this.entryPoints.busyFrames));
  }

  branches(): string {
    return this.entryPoints.branches();
  }

  ran(): string {
    return this.entryPoints.ran();
  }

  probed(): string {
    return this.entryPoints.probed();
  }

  /** Calls an entry point with the realm's stack writer installed, since the submission's code may run. */
  private withStackWriter<Answer>(entryPoint: () => Answer): Answer {
    installStackWriter(this.entryPoints.writeStack);
    try {
      return entryPoint();
    } finally {
      restoreHostStackWriter();
    }
  }
}
