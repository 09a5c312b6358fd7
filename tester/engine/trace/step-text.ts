/**
 * Converts a counterexample, a list of steps (steps.ts), to and from its text in a replay token:
 * `3.0.2_t0.0.5000.send.requestVote._q1.0.requestVote.1.0`. The first part has the number of servers, the size of
 * snapshots and the number of steps. Stored tokens rely on every letter and field.
 */
import { sumBy } from "../../base/sum";
import type { Json } from "./json-value";
import { encodeValue, decodeValue } from "./moves";
import { isSituationText } from "./situations";
import { FINAL_DEMANDS, TIMER_EFFECTS, type Step, type StepList } from "./steps";

/** The limits of a list. `bytes` counts the padding of all its commands. */
const LIMITS = {
  steps: 30_000,
  characters: 4_000_000,
  commands: 5_000,
  bytes: 10_000_000,
  clerks: 150,
  commandBytes: 102_400,
};

const DAMAGED = "This counterexample is damaged or incomplete, so copy its whole token again";
const TOO_LARGE = "This counterexample is too large to play";

interface Field {
  /** @throws Error if the text is no value of this field */
  read(text: string): unknown;
  write(value: unknown): string;
}

function check(isValid: boolean): void {
  if (!isValid) throw new Error(DAMAGED);
}

function numberUpTo(max: number): Field {
  const read = (text: string): number => {
    check(/^\d{1,10}$/.test(text) && Number(text) <= max);
    return Number(text);
  };
  return { read, write: String };
}

function jsonField(fits: (value: Json) => boolean): Field {
  const read = (text: string): unknown => {
    const value = decodeValue(text);
    check(value !== undefined && fits(value));
    return value;
  };
  return { read, write: encodeValue };
}

function oneOf(allowed: readonly string[]): Field {
  const read = (text: string): string => {
    check(allowed.includes(text));
    return text;
  };
  return { read, write: String };
}

function optional(field: Field): Field {
  return {
    read: (text) => (text === "" ? undefined : field.read(text)),
    write: (value) => (value === undefined ? "" : field.write(value)),
  };
}

const NUMBER = numberUpTo(2 ** 32);
const MS = numberUpTo(60_000);
const NAME = jsonField((value) => typeof value === "string");
const FLAG: Field = { read: (text) => oneOf(["0", "1"]).read(text) === "1", write: (value) => (value ? "1" : "0") };
const DEMAND: Field = {
  read: (text) => (isSituationText(text) ? text : oneOf(FINAL_DEMANDS).read(text)),
  write: String,
};
const NUMBERS: Field = {
  read: (text) => (text === "" ? [] : text.split("-").map((each) => NUMBER.read(each))),
  write: (all: number[]) => all.join("-"),
};

type Fields = Readonly<Record<string, Field>>;

const HEAD: Fields = { servers: numberUpTo(99), snapshotBytes: numberUpTo(256_000), length: NUMBER };
const MESSAGE: Fields = { node: NUMBER, peer: NUMBER, method: NAME, step: NUMBER, nth: NUMBER };
const TIMER: Fields = {
  node: NUMBER,
  isLeader: FLAG,
  withinMs: MS,
  until: oneOf(TIMER_EFFECTS),
  method: optional(NAME),
  peer: optional(NUMBER),
};

const FORMS: Readonly<Record<Step["kind"], { letter: string; fields: Fields }>> = {
  request: { letter: "q", fields: MESSAGE },
  duplicate: { letter: "d", fields: MESSAGE },
  reply: { letter: "r", fields: MESSAGE },
  noreply: { letter: "l", fields: MESSAGE },
  timer: { letter: "t", fields: TIMER },
  wait: { letter: "w", fields: { us: NUMBER, nodes: NUMBERS } },
  commands: { letter: "c", fields: { node: NUMBER, count: NUMBER, bytes: NUMBER } },
  start: { letter: "v", fields: { node: NUMBER, command: jsonField(() => true) } },
  clerk: { letter: "n", fields: { node: NUMBER, client: optional(NAME) } },
  ask: { letter: "o", fields: { node: NUMBER, op: NAME, args: jsonField(Array.isArray), after: NUMBERS } },
  crash: { letter: "x", fields: { node: NUMBER } },
  crashWithin: { letter: "y", fields: { node: NUMBER, effects: NUMBER } },
  restart: { letter: "b", fields: { node: NUMBER } },
  snapshot: { letter: "s", fields: { node: NUMBER, behind: NUMBER } },
  slow: { letter: "z", fields: { node: NUMBER } },
  hasty: { letter: "u", fields: { node: NUMBER } },
  stall: { letter: "h", fields: { node: NUMBER, segment: NUMBER, nth: NUMBER } },
  unstall: { letter: "f", fields: { node: NUMBER, step: NUMBER } },
  check: { letter: "e", fields: { demand: DEMAND, nodes: NUMBERS, apart: NUMBERS } },
};

const KINDS = new Map(Object.entries(FORMS).map(([kind, { letter }]) => [letter, kind as Step["kind"]]));

function writeFields(fields: Fields, values: object): string {
  return Object.keys(fields)
    .map((name) => fields[name].write(values[name as keyof object]))
    .join(".");
}

function readFields(fields: Fields, text: string, into: Record<string, unknown>): unknown {
  const names = Object.keys(fields);
  const texts = text.split(".");
  check(texts.length === names.length);
  for (const [i, name] of names.entries()) into[name] = fields[name].read(texts[i]);
  return into;
}

export function formatStepList({ steps, ...settings }: StepList): string {
  const texts = steps.map((step) => FORMS[step.kind].letter + writeFields(FORMS[step.kind].fields, step));
  // An empty field at the very end is written as a hyphen, because a last period would look like punctuation.
  return [writeFields(HEAD, { ...settings, length: steps.length }), ...texts].join("_").replace(/\.$/, ".-");
}

/** Parses the output of {@link formatStepList}. @throws Error with one sentence, if the list is damaged or too large */
export function parseStepList(text: string): StepList {
  if (text.length > LIMITS.characters) throw new Error(TOO_LARGE);
  const [head, ...texts] = text.replace(/\.-$/, ".").split("_");
  const { length, ...settings } = readFields(HEAD, head, {}) as Omit<StepList, "steps"> & { length: number };
  check(length === texts.length && settings.servers > 0);
  const steps = texts.map(parseStep);
  if (exceedsLimits(steps)) throw new Error(TOO_LARGE);
  return { ...settings, steps };
}

function parseStep(text: string): Step {
  const kind = KINDS.get(text[0]);
  check(kind !== undefined);
  return readFields(FORMS[kind!].fields, text.slice(1), { kind }) as Step;
}

function exceedsLimits(steps: readonly Step[]): boolean {
  const commands = steps.filter((step) => step.kind === "commands");
  return (
    steps.length > LIMITS.steps ||
    commands.some(({ bytes }) => bytes > LIMITS.commandBytes) ||
    sumBy(commands, ({ count }) => count) > LIMITS.commands ||
    sumBy(commands, ({ count, bytes }) => count * bytes) > LIMITS.bytes ||
    steps.filter(({ kind }) => kind === "clerk").length > LIMITS.clerks
  );
}

/** Whether a token can hold this list, which is written as `text`. */
export function isPlayable(list: StepList, text: string): boolean {
  return !exceedsLimits(list.steps) && text.length <= LIMITS.characters;
}
