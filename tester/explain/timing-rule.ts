/** The rules about election timers, which hold for every protocol. */
import { rule, type Rule } from "./diagnosis";

export const TIMING_RULES = {
  "timeouts-differ": rule(
    "Raft §5.2",
    "each election timeout must be drawn anew at random, from a range of at least 150 ms, such as 300 to 600 ms",
  ),
  "timeouts-outlast-heartbeats": rule(
    "Raft §5.6",
    "several heartbeats and round trips must fit into each timeout, so send a heartbeat about every 100 ms, and wait 300 to 1,000 ms",
  ),
  "timeouts-fit-the-limit": rule(
    "Raft §5.6",
    "several timeouts in a row must fit into the time limit, so keep them at 1,000 ms or less, such as 300 to 600 ms",
  ),
} satisfies Record<string, Rule>;
