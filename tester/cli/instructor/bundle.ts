/**
 * `raftlab bundle`: builds the autograder zip for a grading platform (Gradescope, PrairieLearn or Classroom 50). It
 * writes the grading rules into the bundle as arguments of `raftlab grade-one`, and warns about rules that the platform
 * can't apply.
 */
import { readFileSync } from "node:fs";
import { counted } from "../../base/text/counted";
import { isFile } from "../../base/disk";
import { kitRoot } from "../../base/kit-root";
import { keepOutOfGit } from "../../base/private-files";
import { line, shown, shownLine, type Shown } from "../../base/text/shown";
import { UsageError } from "../../base/usage-error";
import { writeUserFile } from "../../base/user-path";
import { BUNDLED_NODE } from "../../build/gradescope/node";
import { buildClassroom50Files } from "../../build/classroom50/bundle";
import { droppedOptions, isBundle } from "../../build/earlier-bundle";
import { buildGradescopeBundle, createZip } from "../../build/gradescope/bundle";
import { describeGivenAway } from "../../build/give-away/given-away";
import { buildPrairieLearnFiles } from "../../build/prairielearn/bundle";
import { buildRelease } from "../../build/course-sources/release";
import { EXIT } from "../../run/outcome";
import { checkSandboxKind, parseMemory } from "../../run/sandbox/choose-confinement";
import { argumentsOf, pickChoices, optionsWithTrait, type Choices, type ChoiceTexts } from "../../grade/options";
import { deadlineInWords, pinDeadline } from "../../grade/rules";
import { reportList } from "../../grade/listener";
import { findOrCreateSalt, NO_SALT } from "../../grade/course-salt";
import { buildPlanFromOptions, loadSubstituteReplica } from "../../grade/class/plan-options";
import { testsOf } from "../../grade/result";
import type { GradingPlan, LabPlan } from "../../grade/plan";
import { parseTimeoutSeconds, parseRules } from "./grade/options";
import { fullName, labsIn } from "../../course/choose-tests";
import { scenariosOf } from "../../course/registry";
import { languageOfFiles, type ByLanguage } from "../../submission/languages";
import { LANGUAGES } from "../../submission/language-list";
import { confirm } from "../confirm";
import { say } from "../say";
import { printer } from "./grade/printer";

interface Platform {
  title: string;
  /** The longest time limit that the platform allows for a job. */
  secondsMax: number;
  /** Whether the platform tells the grader when the work was submitted. */
  hasTime: boolean;
  /** What the instructor must know about late work there. */
  lateAdvice: string;
}

const PLATFORMS = {
  gradescope: {
    title: "Gradescope",
    secondsMax: 2_400,
    hasTime: true,
    lateAdvice: "An extension counts here only if you enter it on Gradescope.",
  },
  classroom50: {
    title: "Classroom 50",
    secondsMax: 900,
    hasTime: true,
    lateAdvice: "Late days follow the commit's date, which students can set, and no extension counts here.",
  },
  prairielearn: {
    title: "PrairieLearn",
    secondsMax: 600,
    hasTime: false,
    lateAdvice:
      "PrairieLearn gives its grader no submission time, so this bundle has no late penalty. Set the credit for late work in the assessment's access rules.",
  },
} as const satisfies Record<string, Platform>;

/**
 * Returns the grading rules (lab parts, seeds, deadline and so on) as arguments of `raftlab grade-one`, and prints a
 * note on each rule that the bundle won't apply.
 *
 * @throws UsageError
 */
function buildRuleArguments(options: BundleFlags, platform: Platform): string[] {
  const rules = pinDeadline(pickChoices(options, optionsWithTrait("rule")));
  if (rules.latePenalty) {
    if (platform.hasTime) printer.note(deadlineInWords(rules));
    printer.note(platform.lateAdvice);
  }
  return argumentsOf(rules).flat();
}

/** The raw command-line options of `raftlab bundle`. */
type RawBundleOptions = ChoiceTexts & NonRuleOptions;

/** The parsed options. */
type BundleFlags = Choices & NonRuleOptions;

/**
 * The options that aren't grading rules. `ByLanguage` adds one for each other language: the folder of its toolchain.
 */
interface NonRuleOptions extends ByLanguage<string> {
  salt?: string;
  timeout: string;
  sandbox: string;
  memory?: string;
  yes?: boolean;
}

export async function bundle(platform: string, zip: string, rawOptions: RawBundleOptions): Promise<number> {
  const options = parseRules({ seeds: "grade", ...rawOptions });
  if (platform === "gradescope") return bundleForGradescope(zip, options);
  if (platform === "classroom50") return bundleForClassroom50(zip, options);
  if (platform === "prairielearn") return bundleForPrairieLearn(zip, options);
  throw new UsageError(`There is no bundle for "${platform}". Use gradescope, classroom50 or prairielearn.`);
}

function reportImageBundle(zip: string, labs: readonly string[], lacking: Shown): void {
  say(line`${shownLine(zip)}: labs ${shown(labs.join(", "))}, with no ${lacking}.`);
  for (const each of describeGivenAway({ root: kitRoot(), labs })) say(each);
  say(line`raftlab grade gives the same scores only with --salt none.`);
}

/**
 * Plans a bundle that is a Docker image with its own compilers. Such a bundle can't hold a secret, so `--salt` and
 * `--replica` are refused. @throws UsageError
 */
function planImageBundle(options: BundleFlags, refusal: (option: string) => string): GradingPlan {
  const secret = (["salt", "replica"] as const).find((name) => (options[name] ?? NO_SALT) !== NO_SALT);
  if (secret !== undefined) throw new UsageError(refusal(secret));
  for (const { id, name } of LANGUAGES)
    if (options[id] !== undefined) throw new UsageError(`--${id} is for Gradescope. This image already has ${name}.`);
  return buildPlanFromOptions({ ...options, salt: undefined });
}

async function bundleForPrairieLearn(zip: string, options: BundleFlags): Promise<number> {
  const plan = planImageBundle(options, (secret) => `Only the bundle for Gradescope takes --${secret}.`);
  const labs = labsIn(plan.labs);
  const args = buildGraderArgs(options, PLATFORMS.prairielearn);
  await writeBundle(zip, createZip(await buildPrairieLearnFiles(buildRelease(kitRoot(), labs), args)), options);
  reportImageBundle(zip, labs, line`hidden seeds`);
  say(line`Unzip it, run docker build in image/, and publish the image, such as on Docker Hub or GHCR.`);
  say(line`Copy serverFilesCourse/ into your course, and keep it private: it has any hidden tests.`);
  say(line`The question is info.json and question.html. Enter your image's name in info.json.`);
  return EXIT.pass;
}

/**
 * Writes the zip, which only its owner can read: it may hold the salt and hidden tests. It asks before it replaces a
 * bundle whose options the new one lacks.
 *
 * @throws UsageError
 */
async function writeBundle(zip: string, bytes: Uint8Array, { yes }: BundleFlags): Promise<void> {
  const earlier = isFile(zip) ? readFileSync(zip) : Buffer.alloc(0);
  if (earlier.length > 0 && !isBundle(earlier))
    throw new UsageError(`${zip} exists, and isn't a bundle. Choose another name, or move that file.`);
  const dropped = droppedOptions(earlier, bytes);
  reportList(
    printer.note,
    "Grades may change, because the new bundle doesn't keep these options of the old one",
    dropped.join(", "),
  );
  if (dropped.length > 0 && !yes && !(await confirm(`Replace ${zip}?`)))
    throw new UsageError(`${zip} stays as it was. Repeat its options, answer yes, or add --yes.`);
  keepOutOfGit(zip);
  writeUserFile(zip, bytes, 0o600);
}

async function bundleForClassroom50(zip: string, options: BundleFlags): Promise<number> {
  const plan = planImageBundle(
    options,
    (secret) => `The image for Classroom 50 is public, so you can't use --${secret}.`,
  );
  const labs = labsIn(plan.labs);
  const hidden = testsOf(plan).filter(({ isHidden }) => isHidden).length;
  const publicOptions = hidden > 0 ? { ...options, labs: plan.labs.flatMap(publicTestNames) } : options;
  const args = buildGraderArgs(publicOptions, PLATFORMS.classroom50);
  await writeBundle(zip, createZip(await buildClassroom50Files(buildRelease(kitRoot(), labs), args)), options);
  reportImageBundle(zip, labs, line`hidden seeds or hidden tests`);
  if (hidden > 0) say(line`Left out: ${counted(hidden, "hidden test")}, so scores differ from those of raftlab grade.`);
  if (options.sandbox === "strict") say(line`The container must be allowed to run bubblewrap, or nobody gets a grade.`);
  say(line`Unzip it, and run docker build in that folder.`);
  return EXIT.pass;
}

/**
 * Returns a lab part's public tests in `--labs` syntax. The user's own `--labs` can't be reused, as it may name a
 * hidden test.
 */
function publicTestNames({ lab, tests }: LabPlan): string[] {
  const publicTests = tests.filter(({ isHidden }) => !isHidden);
  const isWhole = publicTests.length === scenariosOf(lab).filter(({ isHidden }) => !isHidden).length;
  return isWhole ? [lab] : publicTests.map(fullName);
}

async function bundleForGradescope(zip: string, options: BundleFlags): Promise<number> {
  const salt = findOrCreateSalt(options.salt, printer);
  const plan = buildPlanFromOptions({ ...options, salt });
  const hasHiddenTests = testsOf(plan).some(({ isHidden }) => isHidden);
  const args = buildGradescopeArgs(options, salt !== undefined, hasHiddenTests);
  // `--replica` names the course's own Raft, on which services are graded in place of the student's.
  const replica = loadSubstituteReplica(options.replica, plan)?.bundled;
  const language = languageOfFiles(replica?.files ?? []);
  if (language !== undefined && options[language.id] === undefined)
    throw new UsageError(
      `--replica names a Raft written in ${language.name}, so the bundle needs --${language.id}, too.`,
    );
  const bytes = buildGradescopeBundle(kitRoot(), { args, salt, compilers: options, replica });
  await writeBundle(zip, bytes, options);
  const hidden = line`${salt === undefined ? "" : ", with hidden seeds"}${hasHiddenTests ? ", with hidden tests" : ""}`;
  const size = Math.round(bytes.length / 1_024);
  say(
    line`${shownLine(zip)}: ${size} kB, labs ${shown(labsIn(plan.labs).join(", "))}${hidden}, Node ${shown(BUNDLED_NODE)}.`,
  );
  return EXIT.pass;
}

/** Returns the arguments of a bundle's `raftlab grade-one`. Invalid options fail here rather than on the platform. */
function buildGraderArgs(options: BundleFlags, platform: Platform, { isSalted } = { isSalted: false }): string[] {
  const { sandbox, memory } = options;
  const seconds = parseTimeoutSeconds(options.timeout);
  checkSandboxKind(sandbox);
  // The platform would kill the grader before its own time limit.
  if (seconds >= platform.secondsMax)
    throw new UsageError(
      `${platform.title} allows a job at most ${platform.secondsMax} s, so --timeout must be less than that.`,
    );
  const limits = ["--sandbox", sandbox, ...(memory === undefined ? [] : ["--memory", String(parseMemory(memory))])];
  const seeds = isSalted ? ["--salt-file", "-"] : ["--salt", NO_SALT];
  return [...buildRuleArguments(options, platform), ...seeds, ...limits, "--timeout", String(seconds)];
}

function buildGradescopeArgs(options: BundleFlags, isSalted: boolean, hasHiddenTests: boolean): string[] {
  const { hiddenTests = "visible" } = options;
  const hasSecrets = isSalted || hasHiddenTests;
  // Gradescope provides half a core, and 768 MB for the parent and child processes together.
  const limited = { memory: "512", ...options };
  const secrets = ["--hidden-tests", hiddenTests];
  return [
    ...buildGraderArgs(limited, PLATFORMS.gradescope, { isSalted }),
    "--jobs",
    "1",
    ...(hasSecrets ? secrets : []),
  ];
}
