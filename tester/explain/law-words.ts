/**
 * Looks up the text that describes a law or a demand (progress that a scenario requires in time) by its name: the
 * title, the source, and what often causes a violation.
 */
import { fieldsFromPart } from "../course/lab-part";
import { labNames, labPart } from "../course/registry";
import { DEMANDS } from "../laws/demands";
import type { Law } from "../laws/law";
import { lawsOf, protocols } from "../protocols/protocols";

/** The part of a law's text that doesn't depend on the run. */
export type LawWords = Pick<Law, "title" | "source" | "often">;

type LawDescription = LawWords & Pick<Law, "isSafety">;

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

const DESCRIPTIONS = new Map<string, LawDescription>([...Object.entries(PROGRAM_LAWS), ...Object.entries(DEMANDS)]);

const UNKNOWN_LAW: LawWords = { title: "A law was broken", source: "" };

/** Finds a law defined by a lab part. If two parts have a law with this name, the title in `reported` picks one. */
function lawOfLab(name: string, reported?: Partial<LawWords>): Law | undefined {
  const named = labNames()
    .flatMap((lab) => fieldsFromPart(labPart(lab)).laws ?? [])
    .filter((law) => law.name === name);
  return named.find(({ title }) => title === reported?.title) ?? named[0];
}

function lawNamed(name: string, reported?: Partial<LawWords>): LawDescription {
  const builtIn = DESCRIPTIONS.get(name) ?? everyLaw.find((law) => law.name === name);
  const fromLab = lawOfLab(name, reported);
  return (fromLab?.title === reported?.title ? fromLab : undefined) ?? builtIn ?? fromLab ?? UNKNOWN_LAW;
}

/** Returns the `isSafety` of the law or demand with this name. See {@link wordsOfLaw} for `reported`. */
export function isSafetyLaw(name: string, reported?: Partial<LawWords>): boolean {
  return lawNamed(name, reported).isSafety !== false;
}

/**
 * Returns the kit's own text for a law or a scenario's demand. The result never contains text that came from a run.
 *
 * @param reported the text that the run reported, used only to choose among laws with the same name
 */
export function wordsOfLaw(name: string, reported?: LawWords): LawWords & { often: string } {
  const { title, source, often = "" } = lawNamed(name, reported);
  const general = { title, source, often };
  const protocolWordings = protocols.flatMap(({ lawWords }) => {
    return lawWords !== undefined && Object.hasOwn(lawWords, name) ? { ...general, ...lawWords[name] } : [];
  });
  return (
    protocolWordings.find((words) => words.title === reported?.title && words.source === reported.source) ?? general
  );
}
