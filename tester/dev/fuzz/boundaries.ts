/**
 * Lists the boundaries to fuzz, which are the places where the kit reads untrusted input, and generates their test
 * cases from a seed.
 */
import { createHash } from "node:crypto";
import * as fc from "fast-check";
import { archives } from "./archives";
import type { Boundary } from "./boundary";
import { commands } from "./commands";
import { effects } from "./effects";
import { files } from "./files";
import { histories } from "./histories";
import { journals } from "./journals";
import { sources, submissions } from "./submissions";
import { tokens } from "./tokens";
import { draw } from "../draw.fixture";

/** The boundaries. The cast is safe because a boundary receives only the cases that it generated. */
export const BOUNDARIES = [
  effects,
  tokens,
  histories,
  archives,
  journals,
  files,
  sources,
  submissions,
  commands,
] as unknown as readonly Boundary<unknown>[];

export interface GeneratedCase {
  boundary: Boundary<unknown>;
  input: unknown;
}

const anyCaseOf = (boundaries: readonly Boundary<unknown>[]): fc.Arbitrary<GeneratedCase> =>
  fc.oneof(
    ...boundaries.map((boundary) => ({
      weight: boundary.weight * 20,
      // Round-trip through JSON, so that the case equals its stored form in the corpus.
      arbitrary: boundary.cases.map((input) => ({ boundary, input: JSON.parse(JSON.stringify(input)) as unknown })),
    })),
  );

/** Returns the nth case of a campaign, so that processes can refer to a case by its number. */
export type CaseGenerator = (number: number) => GeneratedCase;

/** @param only the name of one boundary, or "" for all */
export function caseGenerator(campaignSeed: number, only: string): CaseGenerator {
  const anyCase = anyCaseOf(BOUNDARIES.filter(({ name }) => only === "" || name === only));
  return (number) => {
    const seed = createHash("sha256").update(`${campaignSeed}/${number}`).digest().readInt32LE();
    return draw(anyCase, { seed, numRuns: 1 })[0];
  };
}
