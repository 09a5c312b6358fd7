/**
 * Rewrites TypeScript's messages for students, who can change neither the compiler options nor the installed packages.
 */
import { NODE_SPECIFIERS, withoutPrefix } from "../../engine/runtime/node-modules/names";
import { describeRefusedImport, describeRefusedMember } from "../import-advice";
import { describeUnavailable, isLeftOut } from "../global-advice";
import { didYouMean } from "../../engine/runtime/near-name";
import { KILL_IS_NO_RPC } from "../../engine/runtime/wire";

/** Matches an unavailable name for which tsc suggests installing types. That advice wouldn't help a student. */
const NAME_ADVICE = /^(?:Cannot find name )?'([\w:/$]+)'[^.]*\. Do you need to /;
/** Matches an unknown name: either a typo or a Node global. */
const NAME = /^Cannot find (?:name|namespace) '(\w+)'\./;
/** Matches a `call` of a method that the class doesn't have. */
const METHOD = /^Argument of type '"([^"]*)"' is not assignable to parameter of type '(.*)'\.$/;
/** Matches a name of Node's that globals.d.ts declares as an empty namespace. */
const PLACEHOLDER = /^Cannot use namespace '(require|module|Buffer)' as a /;
/** Matches a missing member, unless it looks like a typo. */
const MEMBER = /^Property '(\w+)' does not exist on type (?!.*Did you mean)/;
/** Matches the name before a member's dot. */
const OWNER = /(?<![.\w$#])(\w+)\??\.$/;

/** Matches a missing member of a module, in a named import and in a property access. */
const NO_EXPORT = /^(?:Module )?'"(?<module>[^"]+)"' has no exported member (?:named )?'(?<member>\w+)'/;
const NO_MEMBER = /^Property '(?<member>\w+)' does not exist on type 'typeof import\("(?<module>[^"]+)"\)'/;
const NOT_IN_GLOBAL_CRYPTO = /^Property '(?<member>\w+)' does not exist on type '\{ randomUUID\(\).*getRandomValues/;

function rewordImportError(message: string, marked: string): string | undefined {
  if (message.startsWith("Cannot find type definition file for"))
    return "loads a package's types, which a submission can't do: remove the line";
  const [, specifier] = /^["']([^./].*)["']$/.exec(marked) ?? [];
  if (specifier !== undefined && /^Cannot find (module|name) /.test(message)) return describeRefusedImport(specifier);
  const found = NO_EXPORT.exec(message) ?? NO_MEMBER.exec(message) ?? NOT_IN_GLOBAL_CRYPTO.exec(message);
  const { module = "crypto", member } = found?.groups ?? {};
  if (member === undefined || !NODE_SPECIFIERS.includes(module)) return undefined;
  if (member === "randomInt") return 'uses randomInt: import it from "node:crypto"';
  if (member === "assert") return 'imports { assert }: write import assert from "node:assert"';
  return describeRefusedMember(withoutPrefix(module), member);
}

function rewordNameError(message: string, before: string): string | undefined {
  const [, absent] = PLACEHOLDER.exec(message) ?? NAME_ADVICE.exec(message) ?? [];
  if (absent !== undefined) return describeUnavailable(absent);
  const [, name] = NAME.exec(message) ?? [];
  if (name !== undefined) return isLeftOut(name) ? describeUnavailable(name) : undefined;
  const [, member] = MEMBER.exec(message) ?? [];
  if (member === undefined) return undefined;
  if (member === "close" && message.includes("type 'number'")) return "calls close on a timer: use clearTimeout";
  const path = `${OWNER.exec(before)?.[1]}.${member}`;
  if (isLeftOut(path)) return describeUnavailable(path);
  return message.includes("change your target library") ? describeUnavailable(member) : undefined;
}

/** @param known the RPC names that exist, such as `Raft.requestVote` */
export function describeUnknownRpc(name: string, known: readonly string[]): string {
  const [owner, method] = name.split(".");
  const methods = known.filter((each) => each.startsWith(`${owner}.`)).map((each) => each.slice(owner.length + 1));
  if (method === undefined || methods.length === 0)
    return `calls "${name}", but an RPC name must be a class in Callable, a dot and a public method`;
  if (method === "kill") return `calls "${name}", but ${KILL_IS_NO_RPC}`;
  return `calls "${name}", but class ${owner} has no public method ${method}${didYouMean(method, methods)}`;
}

/**
 * Rewords only errors in a `.call(…)`. Another function may take only some of the RPC names, or strings that merely
 * look like them.
 */
function rewordCallError(message: string, before: string): string | undefined {
  if (!/\.call(<[^()]*>)?\(\s*$/.test(before)) return undefined;
  const [, name, types = ""] = METHOD.exec(message) ?? [];
  const known = types.match(/(?<=")[A-Z]\w*\.\w+(?=")/g);
  return known === null ? undefined : describeUnknownRpc(name, known);
}

/** Clauses about compiler settings that can be dropped from a sentence, each with its replacement. */
const CLAUSES: readonly [clause: RegExp, instead: string][] = [
  [/ when '\w+' is enabled/g, ""],
  [/,? or another module format/g, ""],
  [/set 'moduleDetection' to 'force' or /g, ""],
];

/** Matches a sentence about compiler options or packages. */
const SETTING =
  /(?<![\w"])--[a-z]|' is set to |\b[Cc]ompiler option|' (option|flag)\b|option '|\btsconfig\b|`npm |\btargeting\b|target library/;

/**
 * Removes tsc's advice about settings. If the first sentence is about a setting, says that the code is unsupported
 * instead.
 */
function withoutSettings(message: string): string {
  const plain = CLAUSES.reduce((text, [clause, instead]) => text.replace(clause, instead), message);
  const sentences = plain.split(/(?<=[.?])(?=\s)/);
  if (SETTING.test(sentences[0]))
    return "This isn't supported: a submission must be plain TypeScript with import and export.";
  return sentences.filter((sentence) => !SETTING.test(sentence)).join("");
}

/**
 * Returns the text of a problem, given tsc's error code and message, the source text that it marks, and the text before
 * that.
 */
export function rewordForStudents(code: number, message: string, marked = "", before = ""): string {
  return (
    rewordImportError(message, marked) ??
    rewordNameError(message, before) ??
    rewordCallError(message, before) ??
    `error TS${code}: ${withoutSettings(message)}`
  );
}
