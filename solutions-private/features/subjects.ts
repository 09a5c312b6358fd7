/** The programs on which the features are tried: for each lab part and language, the reference and one bug. */
import { join } from "node:path";
import type { Feature, Language } from "./table";
import { writeForm } from "../go/forms.fixture";
import { LAB_PARTS, writeRepository } from "../go/versioned/forms.fixture";
import { WRONG_FORMS as WRONG_SERVICES } from "../go/versioned/wrong-forms";
import { WRONG_FORMS } from "../go/wrong-forms";
import { allMutants, bankOfLab } from "../programs/bank";
import { writeProgram } from "../programs/build";

/** A bug of the bank, and a test that it fails on seed 1. Prefer a wrong result to an exception or a hang. */
type Bug = readonly [name: string, test: string];

export const BUGS: Readonly<Record<Language, Readonly<Record<string, Bug>>>> = {
  TypeScript: {
    "1a": ["no-refusal-is-a-doubt", "lost-reply"],
    "1b": ["lock-without-an-owner", "many-clients-unreliable"],
    "2a": ["half-elects", "four-servers"],
    "2b": ["up-to-date-by-length-only", "rejoin-of-partitioned-leader"],
    "2c": ["started-entry-not-saved", "lone-server"],
    "2d": ["snapshot-only-to-who-has-nothing", "log-ends-at-snapshot"],
    "3a": ["retried-get-reads-nothing", "unreliable"],
    "3b": ["snapshot-without-duplicates", "retry-over-a-snapshot"],
    "4a": ["submit-trusts-its-index", "replaced-entry"],
    "4b": ["leader-reads-its-own-table", "leader-cut-off"],
    "4c": ["snapshot-in-a-plain-object", "any-key"],
    "5a": ["query-is-cached", "join"],
    "5b": ["recovery-only-publishes", "crash-after-each-message"],
    "5c": ["maybe-is-a-victory", "two-claims"],
    "6a": ["vote-without-up-to-date-check", "only-voters-count"],
    "6b": ["vote-without-up-to-date-check", "added-after-a-snapshot"],
    "px-1": ["own-command-wins", "highest-ballot-wins"],
    "px-2": ["accepted-not-saved", "partitioned-pair-crashes"],
    "vr-1": ["longest-log-wins", "laggard-becomes-primary"],
    "vr-2": ["log-cut-before-the-answer", "log-kept-until-replaced"],
  },
  Go: {
    "1a": ["refused-retry-is-certain", "lost-reply"],
    "1b": ["lock-without-an-owner", "many-clients-unreliable"],
    "2a": ["follows-old-leaders", "stale-leaders"],
    "2b": ["previous-term-unchecked", "rejoin-of-partitioned-leader"],
    "2c": ["entries-not-saved", "partitioned-pair-crashes"],
    "2d": ["snapshot-keeps-its-conflicting-entry", "installed-snapshot-outlives-crash"],
    "3a": ["applies-duplicates", "lost-answers"],
    "3b": ["snapshot-without-sequences", "retry-over-a-snapshot"],
    "4a": ["ids-from-a-counter", "restart-submit"],
    "4b": ["wrong-leader-is-no-doubt", "deposed-with-a-write"],
    "4c": ["lower-case-field-in-the-snapshot", "restart"],
    "5a": ["delete-thaws", "join-leave"],
    "5b": ["maybe-is-a-defeat", "lost-replies-of-the-store"],
    "5c": ["late-controller-publishes", "lapped-at-each-message"],
  },
};

/** The cells whose feature doesn't apply to the bug of their row. */
const OTHER_BUGS: Readonly<Record<string, Bug | undefined>> = {
  "grade in 4b in TypeScript": ["wrong-leader-is-no-doubt", "deposed-with-a-write"],
  "cause in vr-2 in TypeScript": ["recovers-and-votes", "one-remembers-one-recovers"],
  "grade in 2c in Go": ["vote-not-saved", "vote-outlives-crash"],
  "grade in 4c in Go": ["store-restores-itself", "counter"],
  "frame in 5c in Go": ["maybe-is-a-victory", "two-claims"],
  "counterexample in 2a in Go": ["half-is-a-majority", "four-servers"],
  "frame in 2d in Go": ["longer-log-wins", "conflicting-tail"],
  "counterexample in 5c in Go": ["maybe-is-a-victory", "two-claims"],
};

export function bugFor(feature: Feature, lab: string, language: Language): Bug {
  return OTHER_BUGS[`${feature} in ${lab} in ${language}`] ?? BUGS[language][lab];
}

export interface Subject {
  lab: string;
  /** The folders of the correct and the buggy program. */
  right: string;
  wrong: string;
  /** A test and a run of it that the buggy program fails. */
  test: string;
  token: string;
  /** A folder that the languages of a lab part share. */
  scratch: string;
}

/** Writes the part's reference, with the bug if one is named. Lab 6 may take an ordinary bug from Raft's bank. */
function writeTypeScript(folder: string, lab: string, bug?: string): void {
  const { mutants, variants } = bankOfLab(lab);
  const mutant = [...mutants, ...allMutants].find(({ name }) => name === bug);
  writeProgram(folder, { ...variants[0], ...mutant });
}

function writeGo(folder: string, lab: string, bug?: string): void {
  const forms = LAB_PARTS.includes(lab) ? WRONG_SERVICES : WRONG_FORMS;
  const changes = bug === undefined ? [] : forms.find(({ name }) => name === bug)!.changes;
  if (LAB_PARTS.includes(lab)) writeRepository(2025, folder, changes);
  else writeForm(changes, folder);
}

export function writeSubject(language: Language, lab: string, [bug, test]: Bug, scratch: string): Subject {
  const [right, wrong] = ["right", "wrong"].map((name) => join(scratch, language, bug, name));
  const write = language === "Go" ? writeGo : writeTypeScript;
  write(right, lab);
  write(wrong, lab, bug);
  return { lab, right, wrong, test, token: `${lab}/${test}/1`, scratch };
}
