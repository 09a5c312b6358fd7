/**
 * The options of `npm run tools -- mutate`. They have their own file so that `--help` doesn't load the TypeScript
 * compiler.
 */
import type { ListName } from "./report";

export interface MutateOptions {
  labs: string[];
  protocol?: string | undefined;
  only?: string[];
  seed: number;
  failing?: number;
  seeds: string;
  base: number;
  followUps?: boolean;
  verdicts?: boolean;
  effort: number;
  minutes?: number;
  jobs: number;
  journal?: string;
  fresh?: boolean | undefined;
  rescore?: boolean;
  list?: ListName[];
  write?: string;
}

export const DEFAULTS = { labs: ["2"], seed: 1, seeds: "1", base: 1, effort: 20 };
