/** The network profiles of a live cluster, chosen by name or read from a file. */
import { existsSync } from "node:fs";
import { readTextFile } from "../base/platform/text-file";
import { UsageError } from "../base/usage-error";
import * as z from "zod";
import { duplicating, reliable, reordering, unreliable, type NetworkProfile } from "../engine/net/profile";

/** A profile that adds no delay, so messages take only their real transit time. */
export const loopback: NetworkProfile = { ...reliable, minUs: 0, maxUs: 0 };

export const NETWORKS: Readonly<Record<string, NetworkProfile>> = {
  reliable: loopback,
  unreliable,
  duplicating,
  reordering,
};

/** The maximum extra delay of a duplicated or reordered message. */
const EXTRA_DELAY_MS = 200;

const FILE_BYTES_MAX = 1024 * 1024;

const LINK = /^S(\d) S(\d)$/;
const DELAY_MAX_MS = 60_000;
const percent = z.number().min(0).max(100);
const delay = z.number().min(0).max(DELAY_MAX_MS);
const linkSchema = z.strictObject({
  delayMs: z.tuple([delay, delay]).optional(),
  losePercent: percent.optional(),
  duplicatePercent: percent.optional(),
  reorderPercent: percent.optional(),
});
type LinkSettings = z.infer<typeof linkSchema>;

/**
 * The schema of a `--net` file. `links` overrides the settings for individual one-way links, with keys like `"S0 S1"`.
 */
const networkSchema = linkSchema.extend({
  links: z
    .record(z.string(), linkSchema)
    .refine((links) => Object.keys(links).every((link) => LINK.test(link)), 'write each link in the form "S0 S1"')
    .optional(),
});

function changeProfile(before: NetworkProfile, settings: LinkSettings): NetworkProfile {
  const ppm = (share: number | undefined, old: number): number => (share === undefined ? old : share * 10_000);
  const [minMs, maxMs] = settings.delayMs ?? [before.minUs / 1_000, before.maxUs / 1_000];
  return {
    ...before,
    minUs: Math.round(Math.min(minMs, maxMs) * 1_000),
    maxUs: Math.round(Math.max(minMs, maxMs) * 1_000),
    losePpm: ppm(settings.losePercent, before.losePpm),
    duplicatePpm: ppm(settings.duplicatePercent, before.duplicatePpm),
    duplicateWithinUs: EXTRA_DELAY_MS * 1_000,
    longPpm: ppm(settings.reorderPercent, before.longPpm),
    longUs: EXTRA_DELAY_MS * 1_000,
  };
}

function readNetworkFile(file: string): NetworkProfile {
  const { text } = readTextFile(file, FILE_BYTES_MAX);
  let json: unknown;
  try {
    json = JSON.parse(text);
  } catch (error) {
    throw new UsageError(`${file} isn't valid JSON: ${(error as Error).message}`);
  }
  const read = networkSchema.safeParse(json);
  if (!read.success) {
    const [{ path, message }] = read.error.issues;
    throw new UsageError(`${file} doesn't describe a network: ${[...path, ""].join(": ")}${message}`);
  }
  const { links = {}, ...all } = read.data;
  const profile = { ...changeProfile(loopback, all), name: file };
  const own = Object.entries(links).map(([link, settings]) => {
    const [, from, to] = LINK.exec(link)!;
    return [`${from}>${to}`, changeProfile(profile, settings)] as const;
  });
  return { ...profile, links: Object.fromEntries(own) };
}

/**
 * Returns the profile with this name, or reads it from this file.
 *
 * @throws UsageError if there is neither, or the file is invalid
 */
export function networkNamed(name: string): NetworkProfile {
  if (Object.hasOwn(NETWORKS, name)) return NETWORKS[name];
  if (existsSync(name)) return readNetworkFile(name);
  throw new UsageError(`There is no network "${name}". Use ${Object.keys(NETWORKS).join(", ")}, or a file.`);
}
