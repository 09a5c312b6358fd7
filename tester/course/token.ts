/** Formats and parses tokens. A token is the text that replays a run. */
import { protocolOfLab } from "./registry";
import type { RunName } from "./run-name";
import { formatToken } from "./scenario";
import { parseSeed } from "./tiers";

/** Describes the format of a token, for error messages. */
export const TOKEN_FORM = "<lab>/<scenario>/<seed>, as in 2a/initial-election/7";

/**
 * Returns a run's token, such as `2a/initial-election/7`. An edited schedule adds `+<edits>`, and a protocol other than
 * the lab part's adds the prefix `<protocol>:`.
 */
export function tokenOf(run: RunName): string {
  return formatToken({ lab: run.lab, name: run.scenario, labProtocol: protocolOfLab(run.lab) }, run);
}

/** Parses a token. Returns undefined if its format is wrong. It doesn't check that the scenario exists. */
export function parseToken(token: string): RunName | undefined {
  const parts = /^(?:([a-z0-9-]+):)?([a-z0-9-]+)\/([a-z0-9-]+)\/(\d+)(?:\+(\S+))?$/.exec(token);
  if (parts === null) return undefined;
  const [, protocol, lab, scenario, number, edits = ""] = parts;
  const seed = parseSeed(number);
  if (seed === undefined) return undefined;
  return { ...(protocol !== undefined && { protocol }), lab, scenario, seed, edits };
}
