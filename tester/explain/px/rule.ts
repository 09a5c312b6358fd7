/**
 * The Multi-Paxos rules that a program can break, each with its source in the papers. The diagnosis of a failed run
 * cites them.
 */
import { PAXOS_MODERATE, PAXOS_SIMPLE } from "../../protocols/px/law-words";
import { rule, type Rule } from "../diagnosis";

export const RULES = {
  // Phase 1
  "promise-only-higher-ballots": rule(
    `${PAXOS_SIMPLE} §2.2 (P1a), ${PAXOS_MODERATE} (acceptor)`,
    "an acceptor must promise a ballot only if it is higher than every ballot it has promised before",
  ),
  "promise-tells-what-was-accepted": rule(
    `${PAXOS_SIMPLE} §2.2, ${PAXOS_MODERATE} (acceptor)`,
    "a promise must report everything the acceptor has accepted or knows to be decided, starting at the requested slot",
  ),
  "ballots-are-unique": rule(
    `${PAXOS_SIMPLE} §2.2`,
    "two servers must never use the same ballot, and a server must never reuse one, even after a restart",
  ),
  "majority-promises": rule(
    `${PAXOS_SIMPLE} §2.2, ${PAXOS_MODERATE} (leader)`,
    "a server must lead once a majority of all servers has promised its ballot, and not before",
  ),
  "highest-ballot-wins": rule(
    `${PAXOS_SIMPLE} §2.2 (P2c), ${PAXOS_MODERATE} (leader)`,
    "a new leader must propose for each slot the accepted command with the highest ballot, if any promise reported one",
  ),
  "holes-are-filled": rule(
    `${PAXOS_SIMPLE} §3`,
    "a new leader must propose something for every slot below the last one in use, using a no-op where nothing was accepted",
  ),
  "leadership-is-sought": rule(
    `${PAXOS_SIMPLE} §2.4, ${PAXOS_MODERATE} §3`,
    "a server that hears from no leader must run for leader with a ballot above any it has seen, and retry until there is a leader",
  ),
  "duels-end": rule(
    `${PAXOS_SIMPLE} §2.4, ${PAXOS_MODERATE} §3`,
    "servers that run for leader at the same time must back off for a random time",
  ),
  "pre-empted-leader-steps-down": rule(
    `${PAXOS_MODERATE} (leader)`,
    "a leader that learns of a higher ballot must stop leading",
  ),

  // Phase 2
  "accept-at-the-promise-or-above": rule(
    `${PAXOS_SIMPLE} §2.2 (P1a), ${PAXOS_MODERATE} (acceptor)`,
    "an acceptor must accept a proposal if and only if its ballot is at least the promised one, and accepting also promises that ballot",
  ),
  "one-command-for-ballot-and-slot": rule(
    `${PAXOS_MODERATE} (acceptor)`,
    "a leader must propose only one command per slot with a given ballot",
  ),
  "majority-decides": rule(
    `${PAXOS_SIMPLE} §2.3, ${PAXOS_MODERATE} (leader)`,
    "a command must count as decided once a majority of all servers has accepted it with the same ballot, and not before",
  ),
  "only-decided-is-applied": rule(
    `${PAXOS_MODERATE} (replica)`,
    "a replica must apply a command only when it knows that the command is decided",
  ),
  "applied-once-in-order": rule(
    `${PAXOS_MODERATE} (replica)`,
    "every decided command must be applied once, in slot order",
  ),
  "proposals-are-driven-on": rule(
    `${PAXOS_SIMPLE} §2.4, ${PAXOS_MODERATE} (leader)`,
    "a leader must resend a proposal until it is decided",
  ),
  "decisions-reach-everybody": rule(
    `${PAXOS_SIMPLE} §2.3, ${PAXOS_MODERATE} §4.2`,
    "a server that has missed decisions must learn them later or receive a snapshot",
  ),
  "start-keeps-its-word": rule(
    `${PAXOS_MODERATE} (replica)`,
    "start must accept a command only on the leader, and return the slot and ballot of its proposal",
    "start",
  ),

  // Persistence
  "saved-before-answered": rule(
    `${PAXOS_SIMPLE} §2.5`,
    "an acceptor must save its promises and accepted commands before it replies",
  ),
  "forgotten-slots-are-in-a-snapshot": rule(
    `${PAXOS_MODERATE} §4.2`,
    "a replica must discard only slots that its snapshot covers, and save the snapshot and its state together",
  ),

  // The key/value service
  "operation-executed-once": rule(
    `${PAXOS_MODERATE} (replica)`,
    "a request that is decided in more than one slot must be executed once",
  ),

  // The program itself
  "silent-when-killed": rule("", "after kill(), a server must not send, save or apply anything"),
  "messages-in-measure": rule("", "a server must resend a message only when needed, and wait between retries"),
} satisfies Record<string, Rule>;

export type PaxosRuleName = keyof typeof RULES;
