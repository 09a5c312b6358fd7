import type ts from "typescript";

/** Loads the compiler, which takes a third of a second. A command that finds all its results precomputed never does. */
export function loadTypeScript(): typeof ts {
  // oxlint-disable-next-line typescript/no-require-imports -- see above
  return require("typescript") as typeof ts;
}
