/** A realm is an isolated JavaScript context for one boot of one server, or for one clerk. */
import { builtPath } from "../../base/outputs";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { constants, createContext, Script } from "node:vm";
import { own } from "../../base/platform/end-of-event";
import { lendStackWriter, takeStackWriterBack, type StackWriter } from "../../base/platform/stack-writer";
import type { Program } from "./program";
import { EffectReader } from "./effect-reader";
import { INSIDE_NAME, SUBMISSION_NAME, TAKE_DOORS } from "./entries";
import { kitRoot } from "../../base/kit-root";
import type { Bootable, Effect, EventIn, Mailbox } from "./mailbox";
import type { Field } from "./wire";

/** The entry points that the code inside the realm exposes to its host (inside/main.ts). The host passes only primitives. */
interface Doors {
  deliver(nowUs: number, kind: Field, a: Field, b: Field, c: Field, d: Field): void;
  /** Returns the number of effects in the outbox. */
  collect(): unknown;
  outbox: Readonly<Record<number, unknown>>;
  inspect(): string;
  printedAt(): string;
  busyFrames(): string;
  branches(): string;
  ran(): string;
  rejected(reason: unknown): void;
  writeStack: StackWriter;
}

/** The kit's own scripts, which all programs in a process share. */
let kitScripts: { inside: Script; takeDoors: Script } | undefined;

function loadKitScripts(): { inside: Script; takeDoors: Script } {
  kitScripts ??= {
    inside: new Script(readFileSync(join(kitRoot(), builtPath("inside.js")), "utf8"), { filename: INSIDE_NAME }),
    takeDoors: new Script(TAKE_DOORS, { filename: INSIDE_NAME }),
  };
  return kitScripts;
}

/** A program that is parsed once and runs in many realms, which share the code that V8 compiles. */
export class LoadedProgram implements Bootable {
  readonly script: Script;
  readonly reader: EffectReader;

  constructor(readonly program: Program) {
    this.script = new Script(program.script, { filename: SUBMISSION_NAME });
    this.reader = new EffectReader(program);
  }

  /** @inheritdoc */
  realm(): Realm {
    return new Realm(this);
  }
}

/**
 * A new `node:vm` context that contains the submission's script. Its first event must be `boot`.
 *
 * No host object enters the context, and only copies of primitives leave it. The one exception is the reason of a rejected
 * promise, which the host passes straight back without inspecting it (base/platform/end-of-event.ts).
 */
export class Realm implements Mailbox {
  private readonly doors: Doors;

  constructor(private readonly loaded: LoadedProgram) {
    const { inside, takeDoors } = loadKitScripts();
    // @types/node doesn't declare this constant or its use before version 22.
    const vanilla = (constants as unknown as { DONT_CONTEXTIFY: object }).DONT_CONTEXTIFY;
    const context = createContext(vanilla as never, { codeGeneration: { strings: false, wasm: false } });
    inside.runInContext(context);
    // A copy has the same shape for all realms, which V8 reads faster.
    this.doors = { ...(takeDoors.runInContext(context) as Doors) };
    loaded.script.runInContext(context);
  }

  /** @inheritdoc */
  deliver(nowUs: number, event: EventIn): void {
    own(this.doors.rejected);
    // The stack writer stays installed until `collect`, because the event's microtasks run after this function returns.
    lendStackWriter(this.doors.writeStack);
    const { deliver } = this.doors;
    const fields: readonly Field[] = event;
    deliver(nowUs, fields[0], fields[1], fields[2], fields[3], fields[4]);
  }

  /** @inheritdoc */
  collect(): Effect[] {
    return this.loaded.reader.read(this.doors.outbox, this.asking(this.doors.collect));
  }

  /** Parses effects from untrusted JSON. The fuzzer calls this with its own input. */
  readJson(text: string): Effect[] {
    return this.loaded.reader.readJson(text);
  }

  /** @inheritdoc */
  inspect(): string {
    return this.asking(this.doors.inspect);
  }

  /** @inheritdoc */
  printedAt(): string[] {
    return this.loaded.reader.places(this.asking(this.doors.printedAt));
  }

  /** @inheritdoc */
  busyFrames(): string[] {
    return this.loaded.reader.frames(this.asking(this.doors.busyFrames));
  }

  /** @inheritdoc */
  branches(): string {
    return this.doors.branches();
  }

  /** @inheritdoc */
  ran(): string {
    return this.doors.ran();
  }

  /** Calls an entry point with the realm's stack writer installed, since the submission's code may run. */
  private asking<Answer>(door: () => Answer): Answer {
    lendStackWriter(this.doors.writeStack);
    try {
      return door();
    } finally {
      takeStackWriterBack();
    }
  }
}
