// The rules that need types are in .oxlintrc.json.
import tseslint from "typescript-eslint";

/** Matches imports of local files with meaningless names. */
const EMPTY_NAMES = "^\\.{1,2}/(.*/)?(utils|common|types|helpers)$";

/** Spreading a literal into another literal only keeps the formatter from breaking a line. */
const NO_LITERAL_SPREADS = [
  "> ObjectExpression",
  "> ArrayExpression",
  "> TSAsExpression[typeAnnotation.typeName.name='const']",
].map((literal) => ({
  selector: `SpreadElement ${literal}`,
  message: "Inline these members, and let the formatter break the line.",
}));

/** All randomness must come from the seed, and all timestamps from virtual time. */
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

/** A wait that can time out must not do so silently, so the caller has to check its result. */
const NO_DROPPED_WAITS = ["ExpressionStatement", "ExpressionStatement > UnaryExpression"].map((statement) => ({
  selector: `${statement} > AwaitExpression > CallExpression[callee.property.name=/^until(Over)?$/]`,
  message: "Check the result of this wait. Otherwise use reach, which records a mark, or waitUpTo.",
}));

/** All output for users must be sanitized by base/text/shown.ts. */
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
      // These programs deliberately break our style rules.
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
    // A function must fit on a screen. A switch counts as one decision, so that each kind of event can have its own case.
    files: ["tester/**/*.ts", "labs/**/*.ts", "solutions-private/tools/{bank,trust,classroom,leaks,reading}/**/*.ts"],
    ignores: ["**/*.test.ts"],
    rules: {
      "max-lines-per-function": ["error", { max: 60 }],
      complexity: ["error", { max: 15, variant: "modified" }],
    },
  },
  {
    // Compute first, print later: a report receives a finished explanation, and only commands write files.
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
    // These modules also run without Node. tester/dev/import-rules.ts checks their imports.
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
    // Submissions may use Date.now and Math.random, which the simulator controls. So may the code that sets them up.
    files: [
      "starter/**",
      "solutions-private/**",
      "tester/engine/realm/**",
      "tester/submission/{compiler,type-check}/**",
    ],
    rules: { "no-restricted-syntax": ["error", ...NO_LITERAL_SPREADS] },
  },
);
