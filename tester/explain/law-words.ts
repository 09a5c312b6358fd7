/**
 * Looks up the text that describes a law (an invariant checked against the trace) or a demand (progress that a scenario
 * requires in time) by its name: the title, the source, and what often causes a violation.
 */
import { fieldsFromPart } from "../course/lab-part";
import { labNames, labPart } from "../course/registry";
import { DEMANDS } from "../laws/demands";
import type { Law } from "../laws/law";
import { lawsOf, protocols } from "../protocols/protocols";

/** The part of a law's text that doesn't depend on the run. */
export type LawWords = Pick<Law, "title" | "source" | "often">;

type Described = LawWords & Pick<Law, "isSafety">;

/** Requirements on the program itself, which no law can check in a trace. */
const PROGRAM_LAWS: { readonly [name: string]: LawWords } = {
  "same-run-same-events": {
    title: "The same run always has the same result",
    source: "",
    often: "code that measures how deep it can recurse, or that continues after a stack overflow.",
  },
};

/** The laws of all protocols. If two have the same name, the first protocol's law wins. */
const everyLaw: readonly Law[] = protocols.flatMap((protocol) => lawsOf(protocol));

const WORDS = new Map<string, Described>([...Object.entries(PROGRAM_LAWS), ...Object.entries(DEMANDS)]);

const UNNAMED: LawWords = { title: "A law was broken", source: "" };

/** Finds a law defined by a lab part. If two parts have a law with this name, the title in `reported` picks one. */
function lawOfLab(name: string, said?: Partial<LawWords>): Law | undefined {
  const named = labNames()
    .flatMap((lab) => fieldsFromPart(labPart(lab)).laws ?? [])
    .filter((law) => law.name === name);
  return named.find(({ title }) => title === said?.title) ?? named[0];
}

function lawNamed(name: string, said?: Partial<LawWords>): Described {
  const ofKit = WORDS.get(name) ?? everyLaw.find((law) => law.name === name);
  const ofLab = lawOfLab(name, said);
  return (ofLab?.title === said?.title ? ofLab : undefined) ?? ofKit ?? ofLab ?? UNNAMED;
}

/** Returns the `isSafety` of the law or demand with this name. See {@link wordsOfLaw} for `reported`. */
export function isSafetyLaw(name: string, said?: Partial<LawWords>): boolean {
  return lawNamed(name, said).isSafety !== false;
}

/**
 * Returns the kit's own text for a law or a scenario's demand. The result never contains text that came from a run.
 *
 * @param reported the text that the run reported, used only to choose among laws with the same name
 */
export function wordsOfLaw(name: string, said?: LawWords): LawWords & { often: string } {
  const { title, source, often = "" } = lawNamed(name, said);
  const general = { title, source, often };
  const own = protocols.flatMap(({ lawWords }) => {
    return lawWords !== undefined && Object.hasOwn(lawWords, name) ? { ...general, ...lawWords[name] } : [];
  });
  return own.find((words) => words.title === said?.title && words.source === said.source) ?? general;
}
