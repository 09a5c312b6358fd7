/** A compiled submission in Go. Its script is a WebAssembly module in base64. */
import type { Probe, Program } from "../../engine/runtime/program";
import type { InstrumentedPoint } from "./points";
import type { ValueShape } from "./values";

/** What a course's labs may include: Labs 2C, 2D, 3A and 3B, in that order, and the services of Labs 1, 4 and 5. */
export type GoFeature = "persistence" | "snapshots" | "store" | "store-snapshots" | "services";

export interface GoProbe extends Probe {
  /** The type of a read or a test. */
  shape?: ValueShape;
  waitsFor?: "reply" | "timer" | "lock" | "shared lock" | "channel" | "condition";
}

export interface GoProgram extends Program {
  /** Only an instrumented build has probes and branches. */
  probes?: GoProbe[] | undefined;
  go: {
    /** The version of Go that built the program. */
    version: string;
    /** In an instrumented build, the module that reports the branches and probes, in base64 (instrumented-copy.ts). */
    instrumented?: string | undefined;
    /** The first source line of each loop, keyed by its position. */
    loops: Record<string, string>;
    /** The scheduling points, by number. */
    points?: InstrumentedPoint[] | undefined;
    /** The skeleton that the submission was written for. */
    skeleton: { title: string; parts: readonly GoFeature[] };
    /** The environment variables that a replay adds. */
    environment?: Readonly<Record<string, string>> | undefined;
  };
}
