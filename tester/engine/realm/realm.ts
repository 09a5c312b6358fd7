/** A realm is an isolated JavaScript context for one boot of one server, or for one clerk. */
import { builtPath } from "../../base/outputs";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { constants, createContext, Script } from "node:vm";
import { own } from "../../base/platform/end-of-event";
import { lendStackWriter, takeStackWriterBack, type StackWriter } from "../../base/platform/stack-writer";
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

/** A program that is parsed once and runs in many realms, which share the code that V8 compiles. */
export class LoadedProgram implements Bootable {
  readonly script: Script;
  readonly reader: EffectReader;
  private withProbes: LoadedProgram | undefined;

  constructor(readonly program: Program) {
    this.script = new Script(program.script, { filename: SUBMISSION_NAME });
    this.reader = new EffectReader(program);
  }

  realm(isInspected = false): Realm {
    const { program } = this;
    if (!isInspected || program.inspected === undefined) return new Realm(this);
    return new Realm((this.withProbes ??= new LoadedProgram({ ...program, ...program.inspected })));
  }
}

/**
 * A new `node:vm` context that contains the submission's script. Its first event must be `boot`.
 *
 * No host object enters the context, and only copies of primitives leave it. The one exception is the reason of a
 * rejected promise, which the host passes straight back without inspecting it (base/platform/end-of-event.ts).
 */
export class Realm implements Mailbox {
  private readonly entryPoints: EntryPoints;

  constructor(private readonly loaded: LoadedProgram) {
    const { inside, takeEntryPoints } = loadKitScripts();
    // Before version 22, @types/node declares neither this constant nor the overload that accepts it.
    const vanilla = (constants as unknown as { DONT_CONTEXTIFY: object }).DONT_CONTEXTIFY;
    const context = createContext(vanilla as never, { codeGeneration: { strings: false, wasm: false } });
    inside.runInContext(context);
    // Copy the object, so that it has the same shape in all realms and V8 can read it faster.
    this.entryPoints = { ...(takeEntryPoints.runInContext(context) as EntryPoints) };
    loaded.script.runInContext(context);
  }

  deliver(nowUs: number, event: EventIn): void {
    own(this.entryPoints.rejected);
    // The stack writer stays installed until `collect`, because the event's microtasks run after this function returns.
    lendStackWriter(this.entryPoints.writeStack);
    const { deliver } = this.entryPoints;
    const fields: readonly WireField[] = event;
    deliver(nowUs, fields[0], fields[1], fields[2], fields[3], fields[4]);
  }

  collect(): Effect[] {
    return this.loaded.reader.read(this.entryPoints.outbox, this.withStackWriter(this.entryPoints.collect));
  }

  /** Parses effects from untrusted JSON. The fuzzer calls this with its own input. */
  readJson(text: string): Effect[] {
    return this.loaded.reader.readJson(text);
  }

  inspect(): string {
    return this.withStackWriter(this.entryPoints.inspect);
  }

  printedAt(): string[] {
    return this.loaded.reader.places(this.withStackWriter(this.entryPoints.printedAt));
  }

  busyFrames(): string[] {
    return this.loaded.reader.frames(this.withStackWriter(this.entryPoints.busyFrames));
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
    lendStackWriter(this.entryPoints.writeStack);
    try {
      return entryPoint();
    } finally {
      takeStackWriterBack();
    }
  }
}
