/** A compiled submission in Go. Its script is a WebAssembly module in base64. */
import type { Branch, Program } from "../program";
import type { Point } from "./points";

export interface GoProgram extends Program {
  go: {
    /** The version of Go that built the program. */
    version: string;
    /** The functions whose execution the module records, by number. */
    functions?: Branch[] | undefined;
    /** The first source line of each loop, keyed by its position. */
    loops: Record<string, string>;
    /** The scheduling points, by number. */
    points?: Point[] | undefined;
    /** True for the 2020 edition of the labs, whose Raft doesn't accept snapshots from the tester. */
    lacksSnapshots?: boolean | undefined;
    /** The environment variables that a replay adds. */
    environment?: Readonly<Record<string, string>> | undefined;
  };
}
