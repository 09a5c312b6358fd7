/**
 * Infers the layout of a student's log entries, so that the diagnosis can read them in messages and saved states. The
 * command is the field that holds values which the run passed to `start` or applied, and the term is the field that
 * matches their known terms.
 */
import { parseJson } from "../../../engine/trace/json-text";
import type { ObservedEntry } from "../message";
import { MIN_SHARE, type Evidence } from "./evidence";
import { mostCommon, isInteger, isObject, valueAt, varies, type List } from "./json";

/** Common names for an entry's fields, used when the run doesn't show which field is the command or the term. */
const COMMAND = /^(command|cmd|data|value|payload|op|operation|entry)$/i;
const TERM = /^(.*term|t)$/i;

/** The layout of a program's log entries: the paths of their fields, or positions in a tuple. */
export interface EntryShape {
  command: string;
  term: string;
  /**
   * The encoding of commands: "text" for JSON in a string, or "unknown" if they can't be read and so can't be compared.
   */
  code?: "text" | "unknown" | undefined;
}

/** Lists an item's fields, followed by the fields of its nested objects, because a command may be inside a wrapper. */
function fieldsOf(item: unknown): [name: string, value: unknown][] {
  if (typeof item !== "object" || item === null) return [];
  const own = Object.entries(item) as [string, unknown][];
  const nested = own.flatMap(([name, value]) =>
    isObject(value)
      ? Object.entries(value).map(([inner, each]) => [`${name}.${inner}`, each] as [string, unknown])
      : [],
  );
  return [...own, ...nested];
}

/**
 * Infers the layout of entries from lists that may contain some. Returns undefined if no item has both a term and a
 * command. `evidence` knows the commands that were passed to `start` or applied, with their indices and terms.
 */
export function inferEntryShape(lists: readonly List[], evidence: Evidence): EntryShape | undefined {
  const items = lists.flatMap((list) => list.items.map(([, item]) => item));
  if (items.length === 0) return { command: "command", term: "term" };
  // Look for known commands as they are, and then as JSON inside a string.
  const plainMatches = findProvenItems(items, evidence, (value) => value);
  const proven = plainMatches.length > 0 ? plainMatches : findProvenItems(items, evidence, decodeJson);
  const names = new Set(items.flatMap((item) => fieldsOf(item).map(([name]) => name)));
  const command =
    mostCommon(proven.map(({ name }) => name))?.value ??
    [...names].find((name) => COMMAND.test(name)) ??
    findStartedField(items, names, evidence);
  if (command === undefined) return undefined;
  const others = [...names].filter((name) => name !== command);
  const term = inferTermField(others, proven, evidence);
  if (term === undefined) return undefined;
  const areCommandsPlain =
    plainMatches.length > 0 ||
    !evidence.knowsCommands ||
    findStartedField(items, new Set([command]), evidence) !== undefined;
  return { command, term, code: areCommandsPlain ? undefined : proven.length > 0 ? "text" : "unknown" };
}

/** Chooses the field that holds an entry's term, from the fields that don't hold its command. */
function inferTermField(
  others: readonly string[],
  proven: readonly ProvenItem[],
  evidence: Evidence,
): string | undefined {
  const isTerm = (name: string) => {
    const matches = proven.flatMap(({ item, command: value, index }) => {
      const term = index === undefined ? undefined : evidence.termOf(value, index);
      return term === undefined ? [] : [valueAt(item, name) === term];
    });
    // A field is the term if most of its values equal the known terms. If no term is known, its name decides.
    return matches.length === 0 ? TERM.test(name) : matches.filter(Boolean).length >= MIN_SHARE * matches.length;
  };
  const sole = others.length === 1 && proven.length === 0 ? others[0] : undefined;
  // A field called `term` is the term even if the program puts wrong values into it.
  const named = others.find((name) => TERM.test(name) && isTerm(name)) ?? others.find((name) => /^term$/i.test(name));
  return named ?? others.find(isTerm) ?? sole;
}

/** An item of a list that holds a known command, and so must be a log entry. */
interface ProvenItem {
  item: unknown;
  /** The field that holds the command. */
  name: string;
  index: number | undefined;
  command: unknown;
}

/** Returns the items that have a field whose value, decoded with `read`, is a known command. */
function findProvenItems(
  items: readonly unknown[],
  evidence: Evidence,
  read: (value: unknown) => unknown,
): ProvenItem[] {
  return items.flatMap((item) => {
    const found = fieldsOf(item).find(([, value]) => evidence.isCommand(read(value)));
    const command = found && read(found[1]);
    return found === undefined ? [] : [{ item, name: found[0], index: evidence.indexOf(command), command }];
  });
}

function decodeJson(value: unknown): unknown {
  return typeof value === "string" ? parseJson(value) : undefined;
}

/** Returns an entry's command, or undefined if it can't be read. */
export function commandOf(item: unknown, { command, code }: EntryShape): unknown {
  const value = valueAt(item, command);
  // The kit itself adds the "json:" prefix when the program's language has no type for the command.
  if (code === "unknown" || (typeof value === "string" && value.startsWith("json:"))) return undefined;
  return code === "text" ? decodeJson(value) : value;
}

/** Finds the field whose values were all passed to `start`. It must have at least two distinct values. */
function findStartedField(
  items: readonly unknown[],
  names: ReadonlySet<string>,
  evidence: Evidence,
): string | undefined {
  const found = [...names].filter((name) => {
    const values = items.map((item) => valueAt(item, name));
    return values.every((value) => evidence.wasStarted(value)) && varies(values, (value) => JSON.stringify(value));
  });
  return found.length === 1 ? found[0] : undefined;
}

/** Returns undefined if the item isn't an entry with this layout. */
export function parseEntry(item: unknown, shape: EntryShape): ObservedEntry | undefined {
  if (typeof item !== "object" || item === null) return undefined;
  const own = valueAt(item, shape.term);
  const value = commandOf(item, shape);
  if (!isInteger(own) || own < 0) return undefined;
  return { term: own, command: value === undefined ? undefined : JSON.stringify(value) };
}

/** Returns the offset from a position in this list to its index, or undefined if no command shows it. */
export function inferShift({ items }: List, shape: EntryShape, evidence: Evidence): number | undefined {
  const shifts = items.flatMap(([position, item]) => {
    const index = evidence.indexOf(commandOf(item, shape));
    return index === undefined ? [] : [index - position];
  });
  return mostCommon(shifts)?.value;
}

/**
 * Whether at least half of the known commands in these rows are at their expected indices. Every inferred layout must
 * pass this check. It is lenient because a buggy program may misplace a few commands.
 */
export function isSupported(
  rows: readonly { first: number; entries: readonly ObservedEntry[] }[],
  evidence: Evidence,
): boolean {
  let right = 0;
  let wrong = 0;
  for (const { first, entries } of rows) {
    for (const [i, { command }] of entries.entries()) {
      const index = command === undefined ? undefined : evidence.indexOf(parseJson(command));
      if (index === first + i) right++;
      else if (index !== undefined) wrong++;
    }
  }
  return right >= wrong;
}
