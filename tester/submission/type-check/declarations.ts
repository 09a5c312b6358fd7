/**
 * The kit's files that a submission is type-checked against. They are read at run time, so every distribution includes
 * them.
 */
export const DECLARATIONS = [
  "tester/api.ts",
  "tester/realm/globals.d.ts",
  "tester/realm/language.d.ts",
  "tester/realm/node-modules.d.ts",
  "tester/realm/not-available-to-submissions.d.ts",
  "tester/submission/type-check/required-classes.ts",
  "tester/submission/type-check/lib.ts",
];
