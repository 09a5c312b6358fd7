import { parseJson } from "../../../engine/trace/json-text";
import type { SeenEntry } from "../message";
import type { Evidence } from "./evidence";
import { commonest, isInteger, isObject, valueAt, type List } from "./json";
import { LIKE_TERM, sole } from "./names";

/** Common names for an entry's command, used when the run doesn't show which field holds it. */
const COMMAND = /^(command|cmd|data|value|payload|op|operation|entry)$/i;
const TERM = /^(term|t)$/i;

/** The layout of a program's log entries: the paths of their fields. */
export interface EntryShape {
  /** Undefined if the commands are encoded, so that they can't be compared. */
  command: string | undefined;
  term: string;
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

/** Infers the layout of entries from items that may be some. Returns undefined if none has a term and a command. */
export function entryShapeOf(items: List, evidence: Evidence): EntryShape | undefined {
  if (items.length === 0) return { command: "command", term: "term" };
  const proven = items.flatMap((item) => fieldsOf(item).find(([, value]) => evidence.isCommand(value))?.[0] ?? []);
  const names = [...new Set(items.flatMap((item) => Object.keys(item ?? {})))];
  const command = commonest(proven)?.value ?? names.find((name) => COMMAND.test(name));
  const term = names.find((name) => TERM.test(name)) ?? sole(names.filter((name) => LIKE_TERM.test(name)));
  if (command === undefined || term === undefined) return undefined;
  return { command: proven.length > 0 || !evidence.knowsCommands ? command : undefined, term };
}

/** Returns an entry's command, or undefined if it can't be read. */
export function commandOf(item: unknown, { command }: EntryShape): unknown {
  const value = command && valueAt(item, command);
  // The kit itself adds the "json:" prefix when the program's language has no type for the command.
  return typeof value === "string" && value.startsWith("json:") ? undefined : value;
}

/** Returns undefined if the item isn't an entry with this layout. */
export function entryOf(item: unknown, shape: EntryShape): SeenEntry | undefined {
  const [own, value] = [valueAt(item, shape.term), commandOf(item, shape)];
  if (!isInteger(own) || own < 0) return undefined;
  return { term: own, command: value === undefined ? undefined : JSON.stringify(value) };
}

/** Returns the offset from a position in this list to its index, or undefined if no command shows it. */
export function shiftOf(list: List, shape: EntryShape, evidence: Evidence): number | undefined {
  const shifts = list.flatMap((item, position) => {
    const index = evidence.indexOf(commandOf(item, shape));
    return index === undefined ? [] : [index - position];
  });
  return commonest(shifts)?.value;
}

/**
 * Whether at least half of the known commands in these rows are at their expected indices. Every inferred layout must
 * pass this check. It is lenient because a buggy program may misplace a few commands.
 */
export function isSupported(
  rows: readonly { first: number; entries: readonly SeenEntry[] }[],
  evidence: Evidence,
): boolean {
  let [right, wrong] = [0, 0];
  for (const { first, entries } of rows) {
    for (const [i, { command }] of entries.entries()) {
      const index = command === undefined ? undefined : evidence.indexOf(parseJson(command));
      if (index === first + i) right++;
      else if (index !== undefined) wrong++;
    }
  }
  return right >= wrong;
}
