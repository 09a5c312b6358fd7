/** The Multi-Paxos rules that a program can break. */
import { MODERATE, SIMPLE } from "../../protocols/px/law-words";
import { rule, type Rule } from "../diagnosis";

export const RULES = {
  // Phase 1
  "promise-only-higher-ballots": rule(
    `${SIMPLE} §2.2 (P1a), ${MODERATE} (acceptor)`,
    "an acceptor promises a ballot only if it is higher than every ballot it has promised before",
  ),
  "promise-tells-what-was-accepted": rule(
    `${SIMPLE} §2.2, ${MODERATE} (acceptor)`,
    "a promise reports everything the acceptor has accepted or knows to be decided, starting at the requested slot",
  ),
  "ballots-are-unique": rule(
    `${SIMPLE} §2.2`,
    "two servers never use the same ballot, and a server never reuses one, even after a restart",
  ),
  "majority-promises": rule(
    `${SIMPLE} §2.2, ${MODERATE} (leader)`,
    "a server leads once a majority of all servers has promised its ballot",
  ),
  "highest-ballot-wins": rule(
    `${SIMPLE} §2.2 (P2c), ${MODERATE} (leader)`,
    "a new leader proposes for each slot the accepted command with the highest ballot, if any promise reported one",
  ),
  "holes-are-filled": rule(
    `${SIMPLE} §3`,
    "a new leader proposes something for every slot below the last one in use, using a no-op where nothing was accepted",
  ),
  "leadership-is-sought": rule(
    `${SIMPLE} §2.4, ${MODERATE} §3`,
    "a server that hears from no leader runs for leader with a ballot above any it has seen, and retries until there is a leader",
  ),
  "duels-end": rule(
    `${SIMPLE} §2.4, ${MODERATE} §3`,
    "servers that run for leader at the same time back off for a random time",
  ),
  "pre-empted-leader-steps-down": rule(
    `${MODERATE} (leader)`,
    "a leader that learns of a higher ballot is no longer the leader",
  ),

  // Phase 2
  "accept-at-the-promise-or-above": rule(
    `${SIMPLE} §2.2 (P1a), ${MODERATE} (acceptor)`,
    "an acceptor accepts a proposal if and only if its ballot is at least the promised one, and accepting also promises that ballot",
  ),
  "one-command-for-ballot-and-slot": rule(
    `${MODERATE} (acceptor)`,
    "a leader proposes only one command per slot with a given ballot",
  ),
  "majority-decides": rule(
    `${SIMPLE} §2.3, ${MODERATE} (leader)`,
    "a command is decided once a majority of all servers has accepted it with the same ballot",
  ),
  "only-decided-is-applied": rule(
    `${MODERATE} (replica)`,
    "a replica applies a command only when it knows that the command is decided",
  ),
  "applied-once-in-order": rule(`${MODERATE} (replica)`, "every decided command is applied once, in slot order"),
  "proposals-are-driven-on": rule(
    `${SIMPLE} §2.4, ${MODERATE} (leader)`,
    "a leader resends a proposal until it is decided",
  ),
  "decisions-reach-everybody": rule(
    `${SIMPLE} §2.3, ${MODERATE} §4.2`,
    "a server that has missed decisions learns them later or receives a snapshot",
  ),
  "start-keeps-its-word": rule(
    `${MODERATE} (replica)`,
    "start accepts a command only on the leader, and returns the slot and ballot of its proposal",
    "start",
  ),

  // Persistence
  "saved-before-answered": rule(
    `${SIMPLE} §2.5`,
    "an acceptor saves its promises and accepted commands before it replies",
  ),
  "forgotten-slots-are-in-a-snapshot": rule(
    `${MODERATE} §4.2`,
    "a replica discards only slots that its snapshot covers, and saves the snapshot and its state together",
  ),

  // The key/value service
  "operation-executed-once": rule(
    `${MODERATE} (replica)`,
    "a request that is decided in more than one slot is executed once",
  ),

  // The program itself
  "silent-when-killed": rule("", "after kill(), a server sends, saves and applies nothing"),
  "messages-in-measure": rule("", "a server resends a message only when needed, and waits between retries"),
} satisfies Record<string, Rule>;

export type PaxosRuleName = keyof typeof RULES;
