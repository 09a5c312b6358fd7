// The rules that need types are in .oxlintrc.json.
import tseslint from "typescript-eslint";

/** Names of our own files that say nothing. */
const EMPTY_NAMES = "^\\.{1,2}/(.*/)?(utils|common|types|helpers)$";

/** A literal that is spread into another one does nothing but keep the formatter from breaking a line. */
const NO_LITERAL_SPREADS = [
  "> ObjectExpression",
  "> ArrayExpression",
  "> TSAsExpression[typeAnnotation.typeName.name='const']",
].map((literal) => ({
  selector: `SpreadElement ${literal}`,
  message: "Inline these members, and let the formatter break the line.",
}));

/** Every choice comes from the seed, and every instant from virtual time. */
const FROM_THE_SEED = [
  {
    selector: "MemberExpression[object.name='Math'][property.name='random']",
    message: "Random choices must come from the seed: use sim/random.",
  },
  {
    selector: "MemberExpression[object.name='Date'][property.name='now']",
    message: "Time is virtual. For real time that never reaches a trace, use performance.now().",
  },
];

/** A wait that may miss must not do so in silence. Scenarios have no such wait, and the engine must use its answer. */
const NO_DROPPED_WAITS = ["ExpressionStatement", "ExpressionStatement > UnaryExpression"].map((statement) => ({
  selector: `${statement} > AwaitExpression > CallExpression[callee.property.name=/^until(Over)?$/]`,
  message: "Check the result of this wait. Otherwise use reach, which records a mark, or waitUpTo.",
}));

/** What people are told has passed through base/text/shown.ts. */
const SHOWN = [
  {
    selector: "CallExpression[callee.object.object.name='process'][callee.property.name='write']",
    message: "Output must be sanitized: print it with cli/say.ts.",
  },
  {
    selector: "CallExpression[callee.object.name='console']",
    message: "Output must be sanitized: print it with cli/say.ts.",
  },
  {
    selector: "TSAsExpression > TSTypeReference[typeName.name='Shown']",
    message: "Only base/text/shown.ts may cast to Shown: use shown(), shownLine() or line``.",
  },
];

export default tseslint.config(
  {
    ignores: [
      "node_modules/",
      ".raftlab/",
      "**/*.d.ts",
      // These programs are not in our style, and that is their point.
      "solutions-private/programs/hostile/*/",
      "solutions-private/programs/frozen/*/raft.ts",
    ],
  },
  ...tseslint.configs.recommended,
  {
    rules: {
      "@typescript-eslint/no-unused-vars": ["error", { args: "none", ignoreRestSiblings: true }],
      "@typescript-eslint/consistent-type-imports": ["error", { disallowTypeAnnotations: false }],
      "prefer-const": "error",
      eqeqeq: ["error", "always"],
      "no-restricted-syntax": ["error", ...NO_LITERAL_SPREADS, ...FROM_THE_SEED],
      "no-restricted-imports": ["error", { patterns: [{ regex: EMPTY_NAMES }] }],
    },
  },
  {
    files: ["tester/cli.ts", "tester/{cli,report,grade,search}/**", "tester/explain/*.ts", "tester/history/report/**"],
    ignores: ["**/*.test.ts", "tester/cli/say.ts"],
    rules: { "no-restricted-syntax": ["error", ...NO_LITERAL_SPREADS, ...FROM_THE_SEED, ...SHOWN] },
  },
  {
    files: ["tester/engine/{cluster,faults}/**", "tester/course/**", "labs/**"],
    ignores: ["**/*.test.ts"],
    rules: { "no-restricted-syntax": ["error", ...NO_LITERAL_SPREADS, ...FROM_THE_SEED, ...NO_DROPPED_WAITS] },
  },
  {
    // A function fits on a screen. A switch counts as one decision: a case for each kind of event is what we want.
    files: ["tester/**/*.ts", "labs/**/*.ts", "solutions-private/tools/{bank,trust,classroom,leaks,reading}/**/*.ts"],
    ignores: ["**/*.test.ts"],
    rules: {
      "max-lines-per-function": ["error", { max: 60 }],
      complexity: ["error", { max: 15, variant: "modified" }],
    },
  },
  {
    // Compute first, print later: a report is handed the account of a failure, and a command writes the files.
    files: ["tester/report/**/*.ts"],
    ignores: ["**/*.test.ts"],
    rules: {
      "@typescript-eslint/no-restricted-imports": [
        "error",
        { patterns: [{ regex: "/(explain/explain(ers)?|platform/files|whole-file)$", allowTypeImports: true }] },
      ],
    },
  },
  {
    // Rooms that run without Node, too; tester/dev/import-rules.ts holds their imports.
    files: [
      "tester/engine/{sim,trace,net,cluster,faults}/**",
      "tester/{base/text,laws,protocols,explain,report/timeline}/**",
      "labs/**",
    ],
    ignores: ["**/*.test.ts"],
    rules: { "no-restricted-globals": ["error", "Buffer", "process", "require", "__dirname"] },
  },
  { files: ["**/*.cjs"], rules: { "@typescript-eslint/no-require-imports": "off" } },
  {
    // Submissions run where time and dice are the simulator's; the realm's own code makes them so.
    files: [
      "starter/**",
      "solutions-private/**",
      "tester/engine/realm/**",
      "tester/submission/{compiler,type-check}/**",
    ],
    rules: { "no-restricted-syntax": ["error", ...NO_LITERAL_SPREADS] },
  },
);
