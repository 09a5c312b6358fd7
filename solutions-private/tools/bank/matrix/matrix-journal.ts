/** Stores the result of each finished part of a measurement, so that it can resume after an interrupt. */
import { Journal } from "../../../../tester/base/journal";
import type { Played } from "./runner";

interface Entry<Result> {
  key: string;
  played: Result;
}

export type MatrixJournal<Result = Played> = Journal<Entry<Result>>;

export function openMatrixJournal<Result = Played>(file: string, isFresh: boolean): MatrixJournal<Result> {
  const read = (value: unknown) => (value ?? undefined) as Entry<Result> | undefined;
  return new Journal(file, { keyOf: ({ key }) => key, read }, isFresh);
}
