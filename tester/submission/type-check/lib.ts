/**
 * The TypeScript library declarations that a submission may use: the language of Node 26. tester/realm/language.d.ts
 * adds what they lack.
 *
 * Features that a realm lacks are omitted: shared memory and Atomics, weak references, resizable buffers, `Temporal`,
 * and `Intl` (except the little that ES5 declares).
 */
const LIB = [
  "ES5",
  "ES2015",
  "ES2016.Array.Include",
  "ES2017.ArrayBuffer",
  "ES2017.Date",
  "ES2017.Object",
  "ES2017.String",
  "ES2017.TypedArrays",
  "ES2018.AsyncGenerator",
  "ES2018.AsyncIterable",
  "ES2018.Promise",
  "ES2018.RegExp",
  "ES2019.Array",
  "ES2019.Object",
  "ES2019.String",
  "ES2019.Symbol",
  "ES2020.BigInt",
  "ES2020.Promise",
  "ES2020.String",
  "ES2020.Symbol.WellKnown",
  "ES2021.Promise",
  "ES2021.String",
  "ES2022.Array",
  "ES2022.Error",
  "ES2022.Object",
  "ES2022.RegExp",
  "ES2022.String",
  "ES2023.Array",
  "ES2023.Collection",
  "ES2024.Collection",
  "ES2024.Object",
  "ES2024.Promise",
  "ES2024.RegExp",
  "ES2024.String",
  "ES2025.Collection",
  "ES2025.Float16",
  "ES2025.Iterator",
  "ES2025.Promise",
  "ES2025.RegExp",
  "ESNext.Array",
  "ESNext.Collection",
  "ESNext.Disposable",
  "ESNext.Error",
  "ESNext.TypedArrays",
];

/** The same list as file names, which TypeScript's compiler API expects. */
export const LIB_FILES = LIB.map((name) => `lib.${name.toLowerCase()}.d.ts`);

/**
 * The compiler options of every submission, as tsconfig.json writes them. starter/tsconfig.json repeats them for
 * editors and `tsc`, and a test compares the two.
 */
export const COMPILER_OPTIONS = {
  target: "ES2025",
  module: "ESNext",
  moduleResolution: "bundler",
  strict: true,
  noEmit: true,
  skipLibCheck: true,
  isolatedModules: true,
  allowImportingTsExtensions: true,
  resolveJsonModule: true,
  types: [],
  lib: LIB,
};
