/**
 * The random behavior of a network. Delays are one-way, in µs. Rates are in parts per million messages, and a request
 * and its reply count as two messages.
 */
export interface NetworkProfile {
  name: string;
  /** The normal delay is uniform in [minUs, maxUs]. It is never 0. */
  minUs: number;
  maxUs: number;
  /** The rate of lost messages. */
  losePpm: number;
  /** The rate of duplicated requests. A duplicate arrives up to `duplicateWithinUs` after the original. */
  duplicatePpm: number;
  duplicateWithinUs: number;
  /** The rate of messages that get an extra delay of up to `longUs`, so that later messages overtake them. */
  longPpm: number;
  longUs: number;
  /** Overrides the profile for individual one-way links, with keys such as `0>1`. */
  links?: Readonly<Record<string, NetworkProfile>>;
  /** @internal Overrides the profile for the messages that answer another one. */
  answers?: NetworkProfile;
  /** @internal Extends the time limits, since votes split more often on slow links. */
  isSlow?: true;
}

/** A healthy network: messages take 0.5–2 ms, and none is lost (docs/students/interface.md#time). */
export const reliable: NetworkProfile = {
  name: "reliable",
  minUs: 500,
  maxUs: 2_000,
  losePpm: 0,
  duplicatePpm: 0,
  duplicateWithinUs: 0,
  longPpm: 0,
  longUs: 0,
};

/** A reliable network on which all messages have the same delay. */
export const even: NetworkProfile = { ...reliable, name: "even", minUs: reliable.maxUs };

/** Loses nothing, but messages take 8–12 ms, which is long enough to intercept them in transit. */
export const slow: NetworkProfile = { ...reliable, name: "slow", minUs: 8_000, maxUs: 12_000 };

/**
 * The classic labs' unreliable network. It delays messages by up to 27 ms, and loses 10% of requests and 10% of
 * replies.
 */
export const unreliable: NetworkProfile = { ...reliable, name: "unreliable", maxUs: 27_000, losePpm: 100_000 };

/** Loses nothing, but delivers a third of the requests twice. */
export const duplicating: NetworkProfile = {
  ...reliable,
  name: "duplicating",
  duplicatePpm: 333_333,
  duplicateWithinUs: 400_000,
};

/** Loses nothing, but delays one message in ten by up to 200 ms, so that later messages overtake it. */
export const reordering: NetworkProfile = { ...reliable, name: "reordering", longPpm: 100_000, longUs: 200_000 };

/** @internal Returns a profile on which every message takes up to `delayMs`, and at least nine tenths of that. */
export function withDelay(profile: NetworkProfile, delayMs: number): NetworkProfile {
  return {
    ...profile,
    name: profile === reliable ? slow.name : profile.name,
    minUs: delayMs * 900,
    maxUs: delayMs * 1_000,
    isSlow: true,
    ...(profile.answers && { answers: withDelay(profile.answers, delayMs) }),
  };
}
