import { labPart, labNames } from "../course/registry";
import { DEMANDS } from "../laws/demands";
import type { Law } from "../laws/law";
import { lawsOf, protocols } from "../protocols/protocols";
import { carriedFrom } from "../course/lab-part";

/** What is said of a law, whatever broke it. */
export type LawWords = Pick<Law, "title" | "source" | "often">;

/** What is demanded of the program itself, beside what the laws see in a trace. */
const OF_PROGRAMS: { readonly [name: string]: LawWords } = {
  "same-run-same-events": {
    title: "The same run always has the same result",
    source: "",
    often: "code that measures how deep it can recurse, or that continues after a stack overflow.",
  },
};

/** Of all protocols. Of two with one name the first protocol's counts. */
const everyLaw: readonly Law[] = protocols.flatMap((protocol) => lawsOf(protocol));

const WORDS = new Map<string, LawWords>([...Object.entries(OF_PROGRAMS), ...Object.entries(DEMANDS)]);

const UNNAMED: LawWords = { title: "A law was broken", source: "" };

/** A law of a lab part. Two lab parts may each have a law of this name, and the title tells them apart. */
function lawOfLab(name: string, said?: LawWords): Law | undefined {
  const named = labNames()
    .flatMap((lab) => carriedFrom(labPart(lab)).laws ?? [])
    .filter((law) => law.name === name);
  return named.find(({ title }) => title === said?.title) ?? named[0];
}

/**
 * The words of a law, or of a scenario's demand, by its name: the kit's own, and nothing that came out of a run.
 * @param said the words that a run brought, to tell which protocol's they are
 */
export function wordsOfLaw(name: string, said?: LawWords): LawWords & { often: string } {
  const ofKit = WORDS.get(name) ?? everyLaw.find((law) => law.name === name);
  const ofLab = lawOfLab(name, said);
  const { title, source, often = "" } = (ofLab?.title === said?.title ? ofLab : undefined) ?? ofKit ?? ofLab ?? UNNAMED;
  const general = { title, source, often };
  const own = protocols.flatMap(({ lawWords }) => {
    return lawWords !== undefined && Object.hasOwn(lawWords, name) ? { ...general, ...lawWords[name] } : [];
  });
  return own.find((words) => words.title === said?.title && words.source === said.source) ?? general;
}
