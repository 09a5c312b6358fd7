/**
 * The model of a register with read, write and compare-and-set for the linearizability checker, and the hints that
 * speed up its search.
 */
import type { SearchHints } from "./search-hints";
import type { Model } from "./model";
import { RegisterAutomaton } from "./register-automaton";
import type { RegisterInput, RegisterOutput } from "./model-operations";

/** The value of a register that has never been written. */
export const NIL = "nil";

/** Returns the model of a set of registers, each starting at `initial`. A single register has the key `""`. */
export function register(initial: string = NIL): Model<RegisterInput, RegisterOutput, string> {
  return {
    initial,
    partOf: ({ key }) => key,
    step(state, input, output) {
      switch (input.op) {
        case "read":
          return output === undefined || output === state ? state : undefined;
        case "write":
          return input.value;
        case "cas": {
          const isFound = state === input.from;
          if (output !== undefined && output !== isFound) return undefined;
          return isFound ? input.to : state;
        }
      }
    },
    tell: formatRegister,
  };
}

function formatRegister(input: RegisterInput, output: RegisterOutput | undefined): string {
  switch (input.op) {
    case "read":
      return `read → ${output ?? "?"}`;
    case "write":
      return `write(${input.value})`;
    case "cas":
      return `cas(${input.from}, ${input.to}) → ${output ?? "?"}`;
  }
}

/** Returns the value that an operation stores, or undefined for a read. */
function writtenBy(input: RegisterInput): string | undefined {
  return input.op === "read" ? undefined : input.op === "write" ? input.value : input.to;
}

/** Whether a read or a failed compare-and-set gives this result in this state. */
function givesResult(state: string, input: RegisterInput, output: RegisterOutput): boolean {
  return input.op === "cas" ? state !== input.from : state === output;
}

export const registerHints: SearchHints<RegisterInput, RegisterOutput, string> = {
  observes: ({ op }, output) => op === "read" || (op === "cas" && output === false),
  canReach: givesResult,
  mayReopen: ({ op }) => op !== "read",
  reopens(write, input, output) {
    const written = writtenBy(write);
    return written !== undefined && givesResult(written, input, output);
  },
  isAlwaysRight: ({ op }) => op === "write",
  forgets: ({ op }) => op === "write",
  mayMatter(write, input, output) {
    const written = writtenBy(write);
    if (written === undefined || input.op === "write") return false;
    if (input.op === "read") return output !== undefined && output === written;
    // A compare-and-set fails if the register holds anything but `from`, so a write of any other value can explain the
    // failure.
    return output === false ? written !== input.from : written === input.from;
  },
  automaton: (operations, initial) => new RegisterAutomaton(initial, operations),
};
