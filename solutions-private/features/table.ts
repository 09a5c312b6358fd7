/**
 * Says which feature works in which lab part and language, and generates the manual's table of that.
 * features.long.test.ts tries every cell, including the gaps.
 */
import { labNames } from "../../tester/course/registry";
import { formatTable } from "../../tester/dev/docs/generated";

/** What each feature means. Its trial demands just that. */
const FEATURES = {
  watch: "Watch mode shows a failure under the step of the part that it belongs to.",
  rehearsal: "A rehearsal's trials find a bug on new seeds.",
  grade: "`raftlab grade-one` takes points for a bug, and gives those of the other tests.",
  handout: "A handout of this part alone runs its tests.",
  "generated runs": "Extra runs with random faults follow a test that passes.",
  cause: "A failure names the rule that a server broke first.",
  frame: "A wrong result shows a place in the student's code, and not only an exception or a hang.",
  counterexample: "`raftlab shrink` turns a failure into a short list of steps.",
  timeline: "`raftlab replay --html` writes a page with the failed run.",
} as const;

export type Feature = keyof typeof FEATURES;

export const FEATURE_NAMES = Object.keys(FEATURES) as Feature[];

export const LANGUAGES = ["TypeScript", "Go"] as const;

export type Language = (typeof LANGUAGES)[number];

/** The lab parts that no skeleton in Go has. */
export const ONLY_IN_TYPESCRIPT = ["6a", "6b", "px-1", "px-2", "vr-1", "vr-2"];

interface Gap {
  features: readonly Feature[];
  labs: readonly string[];
  /** The default is both. */
  language?: Language;
  reason: string;
}

const GAPS: readonly Gap[] = [
  {
    features: ["generated runs"],
    labs: ["1a", "1b"],
    reason: "Lab 1 has one server and no replica, and its own tests lose and delay the clerks' messages.",
  },
  {
    features: ["generated runs"],
    labs: ["5b", "5c"],
    reason: "These parts are about controllers that crash or compete, and the generator can't make them do that.",
  },
  {
    features: ["cause"],
    labs: ["1a", "1b", "3a", "3b", "4a", "4b", "4c", "5a", "5b", "5c"],
    reason:
      "Students design a service themselves, so its messages can't prove that it broke a rule. The failure says what the clients saw instead.",
  },
  {
    features: ["frame"],
    labs: ["4c"],
    reason: "The bugs that are tried here lose data in a snapshot, and their failures show no code.",
  },
];

export function labsIn(language: Language): string[] {
  return labNames().filter((lab) => language === "TypeScript" || !ONLY_IN_TYPESCRIPT.includes(lab));
}

export function gapOf(feature: Feature, lab: string, language: Language): Gap | undefined {
  return GAPS.find(
    (gap) => gap.features.includes(feature) && gap.labs.includes(lab) && (gap.language ?? language) === language,
  );
}

function gapRow({ features, labs, language, reason }: Gap): string[] {
  const parts = labs
    .map((lab) => lab.toUpperCase())
    .sort()
    .join(", ");
  return [features.join(", "), language === undefined ? parts : `${parts} in ${language}`, reason];
}

/** Returns docs/reference/features.md. */
export function featuresPage(): string {
  const missing = ONLY_IN_TYPESCRIPT.map((lab) => lab.toUpperCase()).join(", ");
  const parts = [
    "# What works in each lab",
    "`make docs` generates this page. A test tries each feature in each lab part and language, on one model-written bug, and\n" +
      "checks that each gap is still one. So the page doesn't promise a cause, a frame or a counterexample for every bug.",
    formatTable([["feature", "meaning"], ...Object.entries(FEATURES)]),
    "## The gaps",
    `Every feature works in every lab part, in TypeScript and in Go, except as below. No supported Go skeleton has ${missing}.`,
    formatTable([["feature", "is missing in", "why"], ...GAPS.map(gapRow)]),
  ];
  return `${parts.join("\n\n")}\n`;
}
