/** All campaigns behind docs/instructors/trust.md, in the order in which `make trust` runs them. */
import { defaultLabs, labPart, labsAbout } from "../../../tester/course/registry";
import { bankOf, otherProtocols } from "../../programs/bank";

/** Where campaigns write, from the kit's folder. */
export const RESULTS = ".raftlab/trust";

export interface Campaign {
  /** It writes `<name>.json`. */
  name: string;
  /** For a shell, in the kit's folder. It resumes. */
  command: string;
  /** About so long on two cores. */
  minutes: number;
}

export const BASES = Array.from({ length: 10 }, (_, i) => 1 + 1_000 * i);

const WRONG = "--no-variants --owed";

/** The correct programs that are least like the reference, and so the likeliest to meet an unfair demand. */
const PRODUCTION_LIKE = [
  "lease-reads",
  "background-saves",
  "sessions-and-pieces",
  "ready-loop",
  "replicators",
  "actor",
  "role-objects",
  "flusher",
  "message-ids",
  "signals",
  "production-timers",
];

function mutants(name: string, minutes: number, options: string): Campaign {
  return { name, minutes, command: `npx raftlab mutants ${options} --json ${RESULTS}/${name}.json` };
}

function ofWrongRafts(): Campaign[] {
  return [
    mutants("matrix", 12, `${WRONG} --seeds 1 --weights ${RESULTS}/credits.json`),
    // The first of these does the work of all ten.
    ...BASES.map((base) => ({ name: `grade-${base}`, minutes: 2, command: "make trust-bases" })),
    mutants("fakes", 5, "--fakes --tier grade"),
    mutants("quick", 60, `${WRONG} --tier quick --until first --canaries`),
  ];
}

/** More than a million runs. The first seeds run all programs, and later ones only the reference. */
function ofRightRafts(): Campaign[] {
  return [
    mutants("right-sample", 10, "--variants --seeds 900001..900003"),
    mutants("right-production", 15, `${PRODUCTION_LIKE.join(" ")} --variants --seeds 900004..900018`),
    mutants("right-service", 15, "reference --variants --scenario 3a,3b --seeds 201..500"),
    ...defaultLabs().flatMap((lab) => {
      const [all, reference, minutes] = labPart(lab).role === "kv" ? [25, 200, 30] : [200, 2_000, 80];
      return [
        mutants(`right-${lab}`, minutes, `--variants --lab ${lab} --seeds 1..${all}`),
        mutants(`right-reference-${lab}`, 20, `reference --variants --lab ${lab} --seeds ${all + 1}..${reference}`),
      ];
    }),
  ];
}

function ofProtocol(protocol: string): Campaign[] {
  const own = (name: string, minutes: number, options: string): Campaign =>
    mutants(name, minutes, `${options} --protocol ${protocol}`);
  const variants = bankOf(protocol)
    .variants.slice(1)
    .map(({ name }) => name)
    .join(" ");
  return [
    ...BASES.slice(0, 3).map((base) =>
      own(`${protocol}-grade-${base}`, 1, `${WRONG} --tier grade --base ${base} --until first`),
    ),
    own(`${protocol}-quick`, 5, `${WRONG} --tier quick --until first --canaries`),
    own(`${protocol}-sample`, 3, "--variants --seeds 900001..900005"),
    ...labsAbout(protocol).flatMap((lab) =>
      labPart(lab).role === "kv"
        ? [own(`${protocol}-${lab}-reference`, 6, `reference --variants --lab ${lab} --seeds 1..200`)]
        : [
            own(`${lab}-reference`, 12, `reference --variants --lab ${lab} --seeds 1..1000`),
            own(`${lab}-right`, 20, `${variants} --variants --lab ${lab} --seeds 1..200`),
          ],
    ),
  ];
}

export const CAMPAIGNS: readonly Campaign[] = [
  ...ofWrongRafts(),
  { name: "oracle", minutes: 20, command: "make oracle" },
  ...otherProtocols.flatMap(ofProtocol),
  ...ofRightRafts(),
  { name: "gain", minutes: 15, command: "make search-gain EVENTS=150000" },
  { name: "engines", minutes: 10, command: "make engines RUNS=12" },
  { name: "search", minutes: 30, command: "make search-bank" },
  // A series of files: this is its last.
  { name: "classic-901", minutes: 360, command: "make trust-classic" },
];

/**
 * What is still to be run.
 * @param only the beginning of the names that are wanted
 * @param hasMatrix whether the matrix lies here: it is too large for git, and other campaigns read it
 */
export function campaignsLeft(isDone: (name: string) => boolean, only: string, hasMatrix: boolean): Campaign[] {
  const [matrix, ...others] = CAMPAIGNS;
  const left = others.filter(({ name }) => name.startsWith(only) && !isDone(name));
  const isRead = left.some(({ name }) => name.startsWith("grade-") || name === "gain");
  return !hasMatrix && (isRead || only === matrix.name) ? [matrix, ...left] : left;
}
