/**
 * Keeps programs compiling that were written for an earlier version of the kit. A program with type errors is checked
 * again with that version's declarations, and without the ambient files that it doesn't refer to.
 */
import type ts from "typescript";
import { isAmbient } from "../ambient";
import type { Problem } from "../compiler/problem";
import type { SubmittedFile } from "../file-selection";
import { OWN_FOLDER } from "./type-host";

interface EarlierDeclarations {
  /** Whether the errors are worth another check. */
  mayHelp: (problems: readonly Problem[], files: readonly SubmittedFile[]) => boolean;
  /** Turns the text of one of the kit's files into the earlier one. */
  declare: (text: string) => string;
}

/** Up to version 0.10, a program could declare `NodeJS.Timeout` itself, and an unused `.d.ts` file had no effect. */
const WITHOUT_NODE_TYPES: EarlierDeclarations = {
  mayHelp: (_, files) => files.some((file) => isAmbient(file) || /\b(namespace|module)\s+NodeJS\b/.test(file.text)),
  declare: (text) => text.replace("namespace NodeJS", "namespace Unused"),
};

/** Matches the types that a member of `Json` can turn into, and the errors of a `switch` that misses a case. */
const JSON_SYMPTOM = /\b(any|unknown|object|symbol|never|Json\w*|TS2366|TS2454)\b|\{\}/;

/**
 * In version 0.4, a member of a `Json` object has the type `Json`. Its type is now `any`, from which TypeScript
 * sometimes infers less: `Object.values(command.data)` is an `unknown[]`.
 */
const EXACT_JSON: EarlierDeclarations = {
  mayHelp: (problems) => problems.some(({ text }) => JSON_SYMPTOM.test(text)),
  declare: (text) => text.replace("| JsonObject;", "| { [key: string]: Json };"),
};

/** Newest first. Each change stays in effect for the next check. */
export const EARLIER_DECLARATIONS = [WITHOUT_NODE_TYPES, EXACT_JSON];

/** Makes the host pass each file that isn't the submission's through `declare`. */
export function changeDeclarations(host: ts.CompilerHost, declare: (text: string) => string): void {
  const { readFile } = host;
  host.readFile = (path) => {
    const text = readFile(path);
    return text === undefined || path.startsWith(OWN_FOLDER) ? text : declare(text);
  };
}
