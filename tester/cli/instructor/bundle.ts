import { existsSync, readFileSync, statSync } from "node:fs";
import { kitRoot } from "../../base/kit-root";
import { counted } from "../../base/text/counted";
import { classroom50Files } from "../../build/classroom50/bundle";
import { releaseOf } from "../../build/course/release";
import { droppedOptions } from "../../build/earlier-bundle";
import { gradescopeBundle, zipOf } from "../../build/gradescope/bundle";
import { BUNDLED_NODE } from "../../build/gradescope/node";
import { prairielearnFiles } from "../../build/prairielearn/bundle";
import { EXIT } from "../../run/outcome";
import { checkSandboxKind, memoryFrom } from "../../run/sandbox/choose-confinement";
import { joined, line, shown, shownLine } from "../../base/text/shown";
import { writeWhole } from "../../grade/class/format-options";
import { textsOf, withValues, type ChoiceTexts } from "../../grade/folder/choice-texts";
import type { Choices } from "../../grade/folder/choices";
import { withSettings } from "../../grade/settings";
import { secondsFrom } from "./grade/options";
import { scenariosOf } from "../../course/registry";
import type { LabPlan } from "../../grade/plan";
import { planFrom } from "../../grade/class/plan-options";
import { replicaFrom } from "../../grade/class/replica-option";
import { languageOfFiles, LANGUAGES, type ByLanguage } from "../../submission/languages";
import { say } from "../say";
import { UsageError } from "../../base/usage-error";
import { printer } from "./grade/printer";

/** The raw command-line options of `raftlab bundle`. */
type BundleAsked = ChoiceTexts & Others;

type BundleOptions = Choices & Others;

interface Others extends ByLanguage<string> {
  salt?: string;
  timeout: string;
  sandbox: string;
  memory?: string;
}

export async function bundle(platform: string, zip: string, asked: BundleAsked): Promise<number> {
  const options = withSettings(withValues(asked));
  if (platform === "gradescope") return forGradescope(zip, options);
  if (platform === "classroom50") return forClassroom50(zip, options);
  if (platform === "prairielearn") return forPrairieLearn(zip, options);
  throw new UsageError(`There is no bundle for "${platform}". Use gradescope, classroom50 or prairielearn.`);
}

function checkNoCompilers(options: BundleOptions): void {
  for (const { id, name } of LANGUAGES)
    if (options[id] !== undefined) throw new UsageError(`--${id} is for Gradescope. This image already has ${name}.`);
}

async function forPrairieLearn(zip: string, options: BundleOptions): Promise<number> {
  const secret = (["salt", "replica"] as const).find((name) => options[name] !== undefined);
  if (secret !== undefined) throw new UsageError(`Only the bundle for Gradescope takes --${secret}.`);
  checkNoCompilers(options);
  const labs = planFrom(options, printer).labs.map(({ lab }) => lab);
  const args = [...planArgs(options), ...limitArgs(options), ...(options.showHiddenRuns ? ["--show-hidden-runs"] : [])];
  writeBundle(zip, zipOf(await prairielearnFiles(releaseOf(kitRoot(), labs), args)));
  say(line`${shownLine(zip)}: labs ${joined(labs.map(shown), ", ")}, with no hidden seeds.`);
  say(line`Unzip it, run docker build in image/, and publish the image on Docker Hub.`);
  say(line`Copy serverFilesCourse/ into your course, and keep it private: it has any hidden tests.`);
  return EXIT.pass;
}

function writeBundle(zip: string, bytes: Uint8Array): void {
  const dropped = existsSync(zip) && statSync(zip).isFile() ? droppedOptions(readFileSync(zip), bytes) : [];
  writeWhole(zip, bytes);
  if (dropped.length === 0) return;
  const named = joined(dropped.map(shownLine), ", ");
  printer.note(line`Grades may change, because the new bundle doesn't keep these options of the old one: ${named}.`);
}

async function forClassroom50(zip: string, options: BundleOptions): Promise<number> {
  const secret = (["salt", "replica"] as const).find((name) => options[name] !== undefined);
  if (secret !== undefined) throw new UsageError(`The image for Classroom 50 is public, so you can't use --${secret}.`);
  checkNoCompilers(options);
  const plan = planFrom(options, printer);
  const labs = plan.labs.map(({ lab }) => lab);
  const hidden = plan.labs.flatMap(({ tests }) => tests.filter(({ isHidden }) => isHidden)).length;
  const open = hidden > 0 ? { ...options, labs: plan.labs.flatMap(openNamesIn) } : options;
  const args = [...planArgs(open), ...limitArgs(options)];
  writeBundle(zip, zipOf(await classroom50Files(releaseOf(kitRoot(), labs), args)));
  say(line`${shownLine(zip)}: labs ${joined(labs.map(shown), ", ")}, with no hidden seeds or hidden tests.`);
  if (hidden > 0) say(line`Left out: ${counted(hidden, "hidden test")}. raftlab grade runs all tests.`);
  if (options.sandbox === "strict") say(line`The container must be allowed to run bubblewrap, or nobody gets a grade.`);
  say(line`Unzip it, and run docker build in that folder.`);
  return EXIT.pass;
}

/** Returns a lab part's public tests in `--labs` syntax. The user's own `--labs` can't be reused, as it may name a hidden test. */
function openNamesIn({ lab, tests }: LabPlan): string[] {
  const open = tests.filter(({ isHidden }) => !isHidden);
  const isWhole = open.length === scenariosOf(lab).filter(({ isHidden }) => !isHidden).length;
  return isWhole ? [lab] : open.map(({ name }) => `${lab}/${name}`);
}

function forGradescope(zip: string, options: BundleOptions): number {
  const salt = options.salt ?? process.env.RAFTLAB_SALT;
  const plan = planFrom({ ...options, salt }, printer);
  const labs = plan.labs.map(({ lab }) => lab);
  const hasHiddenTests = plan.labs.some(({ tests }) => tests.some(({ isHidden }) => isHidden));
  const args = argsFrom(options, salt, hasHiddenTests);
  const replica = replicaFrom(options.replica, plan)?.bundled;
  const language = languageOfFiles(replica?.files ?? []);
  if (language !== undefined && options[language.id] === undefined)
    throw new UsageError(
      `--replica names a Raft written in ${language.name}, so the bundle needs --${language.id}, too.`,
    );
  const bytes = gradescopeBundle(kitRoot(), { args, salt, compilers: options, replica });
  writeBundle(zip, bytes);
  const hidden = line`${salt === undefined ? "" : ", with hidden seeds"}${hasHiddenTests ? ", with hidden tests" : ""}`;
  const size = Math.round(bytes.length / 1_024);
  say(
    line`${shownLine(zip)}: ${size} kB, labs ${joined(labs.map(shown), ", ")}${hidden}, Node ${shown(BUNDLED_NODE)}.`,
  );
  return EXIT.pass;
}

function planArgs(options: BundleOptions): string[] {
  const { credit, safetyCap, labs, seeds } = textsOf(options);
  const named = Object.entries({ credit, "safety-cap": safetyCap, labs, seeds });
  return named.flatMap(([option, text]) => (text === undefined ? [] : [`--${option}`, text]));
}

function limitArgs({ sandbox, memory, timeout }: BundleOptions): string[] {
  checkSandboxKind(sandbox);
  const limit = memory === undefined ? [] : ["--memory", String(memoryFrom(memory))];
  return ["--sandbox", sandbox, ...limit, "--timeout", String(secondsFrom(timeout))];
}

/** Returns the arguments of the bundle's `raftlab grade-one`. Invalid options fail here rather than on the platform. */
function argsFrom(options: BundleOptions, salt: string | undefined, hasHiddenTests: boolean): string[] {
  const { hiddenTests: visibility = "visible", showHiddenRuns } = options;
  const plan = planArgs(options);
  // Gradescope provides half a core, and 768 MB for the parent and child processes together.
  const resources = ["--jobs", "1", ...limitArgs({ memory: "512", ...options })];
  if (salt === undefined && !hasHiddenTests) return [...plan, ...resources];
  // Unless results are visible, run all lab parts: a skipped part would reveal a failure on hidden seeds or tests.
  const hidden = [
    ...(visibility === "visible" ? [] : ["--run-all"]),
    ...(showHiddenRuns ? ["--show-hidden-runs"] : []),
  ];
  const salted = salt === undefined ? [] : ["--salt-file", "-"];
  return [...plan, ...resources, ...salted, "--hidden-tests", visibility, ...hidden];
}
