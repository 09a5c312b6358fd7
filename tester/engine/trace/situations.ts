/**
 * A situation is an extra run in which one fault lasts while work goes on. This table lists its aspects, each with the
 * values that docs/students/limits.md announces, the mildest first. A token has one digit for each aspect, which is the
 * position of its value: `g5.17v15.lasting01020012`. Counterexamples keep these digits, so new values go at the end.
 * The last digit is left out if it is 0.
 */
export const ASPECTS = {
  past: ["fresh", "elections", "restarts", "backlog", "conflict", "late messages"],
  /** What the minority suffers, and whom it still hears. */
  minority: ["alone", "down", "paused", "apart", "unheard", "flapping", "shifting"],
  /** Slow links are all of them, those of one server, or each message at random. */
  network: ["ordinary", "lossy", "slow", "one is far", "uneven"],
  load: ["idle", "trickle", "steady", "bursts", "reads"],
  commands: ["small", "medium", "large"],
  snapshot: ["small", "large"],
  end: ["rest", "needed", "succession", "power cut", "kill"],
  /** What strikes the minority while it catches up. */
  repair: ["undisturbed", "interrupted", "crashes at saves"],
} as const;

export type Aspect = keyof typeof ASPECTS;

export type Situation = { [Name in Aspect]: (typeof ASPECTS)[Name][number] };

export const ASPECT_NAMES = Object.keys(ASPECTS) as Aspect[];

const PREFIX = "lasting";

/** A situation as a token has it. */
export type SituationText = `${typeof PREFIX}${string}`;

export const SITUATION_PATTERN = PREFIX + ASPECT_NAMES.map((name) => `[0-${ASPECTS[name].length - 1}]`).join("") + "?";

function valuesOf(name: Aspect): readonly string[] {
  return ASPECTS[name];
}

export function isSituationText(text: string): text is SituationText {
  return new RegExp(`^${SITUATION_PATTERN}$`).test(text);
}

export function formatSituation(situation: Situation): SituationText {
  const digits = ASPECT_NAMES.map((name) => valuesOf(name).indexOf(situation[name])).join("");
  return `${PREFIX}${digits.replace(/0$/, "")}`;
}

export function parseSituation(text: SituationText): Situation {
  const values = ASPECT_NAMES.map((name, i) => [name, valuesOf(name)[Number(text.at(PREFIX.length + i) ?? 0)]]);
  return Object.fromEntries(values) as Situation;
}

/** Returns the situations that have the mildest value in one more aspect. */
export function milderThan(situation: Situation): Situation[] {
  const severe = ASPECT_NAMES.filter((name) => situation[name] !== ASPECTS[name][0]);
  return severe.map((name) => ({ ...situation, [name]: ASPECTS[name][0] }));
}
