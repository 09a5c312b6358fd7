/**
 * Follows calls from the line that took an action to the line that decided on it. It goes by the code's structure, not
 * by names.
 */
import { languageOfFile } from "../../submission/languages";
import type { RanLine } from "../branches/lines-that-ran";
import { isSameFunction } from "../branches/ran-line";
import { codeOf, conditionOf } from "./line-code";
import type { Hit, Search } from "./search";

/** Returns undefined if there is no hit, or if several functions are equally likely. */
type SearchStep = (search: Search, hit: Hit | undefined) => Hit | undefined;

const COMPARES = / (?:[<>]=?|[=!]==?) |\.(?:has|includes)\(/;
const DECLARATION = /^(?:export |abstract |async )*(?:class|function|default) /;
const SAVES = /persist|save|dirty/i;
/** The most calls to follow upward, which also ends a recursion. */
const CALLS_MAX = 3;

function wordsIn(code: string): string[] {
  return code.match(/(?<![\w.#$])[a-z_$][\w$]*/gi) ?? [];
}

/** Returns the lines that ran in the functions that `code` calls. */
function calledBy(search: Search, hit: Hit, code: string): RanLine[] {
  const names: (string | undefined)[] = code.match(/[\w#$]+(?=\()/g) ?? [];
  return search.run.lines
    .linesOf(hit.turn)
    .filter((line) => line.part !== "head" && !isSameFunction(line, hit.line) && names.includes(line.within.name));
}

function movedTo({ turn, n }: Hit, line: RanLine | undefined): Hit | undefined {
  return line && { line, turn, n, above: 0.4 };
}

function callerWhile(search: Search, first: Hit | undefined, obeys: (hit: Hit) => boolean): Hit | undefined {
  let hit = first;
  for (let calls = 0; hit !== undefined && calls < CALLS_MAX && obeys(hit); calls++) {
    const caller = search.caller(hit);
    if (caller === undefined) break;
    hit = { ...caller, above: hit.above };
  }
  return hit;
}

/** Returns the comparison in the function that a line asks about `subject`, if it asks one. */
export function predicateOf(search: Search, hit: Hit | undefined, subject = /./): Hit | undefined {
  if (hit === undefined) return undefined;
  const asked = conditionOf(hit.line.text)
    .split(/&&|\|\|/)
    .filter((operand) => !COMPARES.test(operand) && subject.test(operand) && !/\(\)\W*$/.test(operand));
  const decides = (line: RanLine): boolean =>
    COMPARES.test(codeOf(line.text)) && /\breturn [^;]/.test(search.bodyOf(movedTo(hit, line)));
  return movedTo(hit, calledBy(search, hit, asked.join()).find(decides));
}

/** Returns the check of `subject` that let a line run: in its function, in its caller, or in a predicate of either. */
export function guardOf(search: Search, hit: Hit | undefined, subject: RegExp): Hit | undefined {
  const guards = [hit, search.caller(hit)].flatMap((each) =>
    (each === undefined ? [] : search.run.lines.linesOf(each.turn))
      .filter((line) => isSameFunction(line, each!.line) && line.outcome !== undefined && line.line <= each!.line.line)
      .map((line) => movedTo(each!, line)),
  );
  return guards
    .flatMap((guard) => [predicateOf(search, guard), guard])
    .find((guard) => guard !== undefined && subject.test(codeOf(guard.line.text)));
}

/** A function that only stores its argument leaves the choice of the value to its caller. */
export const sourceOfValue: SearchStep = (search, first) =>
  callerWhile(search, first, (hit) => {
    const body = search.bodyOf(hit);
    const plain = languageOfFile(hit.line.file)?.syntax.withoutReceiver(body) ?? body;
    const parameters = wordsIn(/\(([^)]*)/.exec(plain)?.[1] ?? "");
    const value = / = (?:(?:Math\.)?max\((?:[^,]*[.[][^,]*, )?)?(\w+)(?:[;),]|\s*$)/.exec(codeOf(hit.line.text))?.[1];
    // If the function passes the argument to another, or counts with it, then it judges the value itself.
    const judges = new RegExp(String.raw`\bif \(.*\w[([]${value}\b[^;]* [=!]==? |=>.*\b${value}\b`).test(body);
    return value !== undefined && parameters.includes(value) && !judges;
  });

/** Returns the top-level class or function that holds a line. */
function declarationAround(search: Search, hit: Hit): string {
  const source = search.sourceOf(hit).map(codeOf);
  const first = source.findLastIndex((text, i) => i < hit.line.line && DECLARATION.test(text));
  const end = source.findIndex((text, i) => i >= hit.line.line && DECLARATION.test(text));
  return source.slice(Math.max(first, 0), end === -1 ? undefined : end).join("\n");
}

/** A class that never saves, or a function that reports back instead of saving, leaves the saving to its caller. */
export const saverOf: SearchStep = (search, first) =>
  callerWhile(search, first, (hit) => {
    const body = search.bodyOf(hit);
    const reportsBack = /\breturn \w+;?$/m.test(body) && SAVES.test(search.bodyOf(search.caller(hit)));
    return !SAVES.test(declarationAround(search, hit)) || (reportsBack && !SAVES.test(body));
  });

/**
 * Finds what should have stopped a timer's callback, given the first line that ran. If the program keeps the timer's
 * handle, the callback may lack a check, or some other function may have forgotten to cancel it.
 */
export const callbackOf: SearchStep = (search, hit) => {
  const timer = hit && /(= )?(?:setTimeout|setInterval|time\.AfterFunc)\((.*)/.exec(codeOf(hit.line.text));
  if (hit === undefined || !timer) return hit;
  return timer[1] ? undefined : (movedTo(hit, calledBy(search, hit, timer[2]).at(0)) ?? hit);
};
