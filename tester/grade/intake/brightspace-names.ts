/**
 * Parses the names in a download from Brightspace: `40213-9001 - Ada Lovelace - Dec 7, 2026 912 PM`, maybe with ` -
 * raft.ts`.
 */
import { groupBy } from "../../base/group-by";
import { withoutArchiveEnding } from "../../submission/file-name";
import { dateOrdersOf, datesOf, ordersOf, withPlainDigits, writtenTimeIn, type WrittenTime } from "./brightspace-time";
import type { PlatformName } from "./platform-name";

interface BrightspaceName {
  name: string;
  owner: string;
  author: string;
  attempt: string;
  file: string;
  time: WrittenTime | undefined;
}

/** Whether a text has a year and another number, like a date in a language that we can't read. */
function mayBeDate(text: string): boolean {
  return /\d{4}\D+\d|\d\D+\d{4}/.test(withPlainDigits(text));
}

/** The author's name and the file's name may contain the separator too, so the date divides them. */
function partsOf(name: string): BrightspaceName[] {
  const [start, number] = /^(\d+-\d+) - /.exec(name) ?? [];
  if (start === undefined) return [];
  const fields = [...name.slice(start.length).matchAll(/ ?- (.+?)(?= ?- |$)/gs)].map(({ index, 0: whole, 1: text }) => {
    const end = start.length + index + whole.length;
    const author = name.slice(start.length, start.length + index);
    const [attempt, file] = [name.slice(0, end), name.slice(end).replace(/^ ?- /, "")];
    return { text, author, attempt, file, time: writtenTimeIn(withoutArchiveEnding(text)) };
  });
  const date = fields.find(({ time }) => time !== undefined) ?? fields.find(({ text }) => mayBeDate(text));
  return date === undefined ? [] : [{ ...date, name, owner: `${number} - ${date.author}` }];
}

export function brightspaceNames(names: readonly string[]): [string, PlatformName][] {
  const all = names.flatMap(partsOf);
  const timesOf = (parts: readonly BrightspaceName[]): BrightspaceName["time"][] => parts.map(({ time }) => time);
  const dateOrders = dateOrdersOf(timesOf(all));
  return [...groupBy(all, ({ owner }) => owner).values()].flatMap((own) => {
    const orders = ordersOf(timesOf(own), dateOrders);
    return own.map(({ name, owner, author, attempt, file, time }, i): [string, PlatformName] => {
      const said = { owner, author, attempt, file, order: orders[i], datesMs: datesOf(time, dateOrders) };
      return [name, { platform: "Brightspace", ...said, isLate: false, isText: false }];
    });
  });
}
