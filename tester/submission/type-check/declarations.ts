/** The kit's files that the type check holds a submission to. It reads them when it runs, so every kit ships them. */
export const DECLARATIONS = [
  "tester/api.ts",
  "tester/realm/globals.d.ts",
  "tester/submission/type-check/required-classes.ts",
  "tester/submission/type-check/lib.ts",
];
