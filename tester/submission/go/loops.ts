/**
 * Finds the loops in a Go file, and guesses which of them may be waiting for something. A wrong guess changes only how many
 * iterations a loop gets before it is put to sleep (inside/realm/loops.go).
 */
import { closersOf, type Token } from "./tokens";

export interface Loop {
  /** The brace that opens the loop's body, or a `goto`. */
  start: Token;
  /**
   * A `counted` loop has a range or a counter, and never waits. A loop that `polls` reads the clock or state shared with other
   * goroutines. Any other loop `computes`.
   */
  kind: "counted" | "computes" | "polls";
}

/** The standard library functions and methods through which a loop can see that time has passed or other goroutines have run. */
const LOOKS = /^((Try)?R?Lock|Load\w*|CompareAndSwap\w*|Now|Since|Until|Sleep|Gosched)$/;

/** The maximum depth to which calls of the submission's own functions are followed. */
const CALLS_DEEP = 4;

function looks(tokens: readonly Token[], looking: ReadonlySet<string>): boolean {
  return tokens.some(
    ({ text }, i) => text === "select" || (tokens[i + 1]?.text === "(" && (LOOKS.test(text) || looking.has(text))),
  );
}

/** Returns the names of the functions in these files that read the clock or shared state, directly or indirectly. */
export function pollingFunctions(files: readonly (readonly Token[])[]): Set<string> {
  const functions = files.flatMap(functionsIn);
  const looking = new Set<string>();
  for (let depth = 0; depth < CALLS_DEEP; depth++)
    for (const { name, rest } of functions) if (looks(rest, looking)) looking.add(name);
  return looking;
}

/** Returns each declared function, with all tokens up to the next one. */
function functionsIn(tokens: readonly Token[]): { name: string; rest: Token[] }[] {
  const closers = closersOf(tokens);
  const names: number[] = [];
  for (let i = 0; i < tokens.length; i = (closers.get(i) ?? i) + 1)
    if (tokens[i].text === "func") names.push((closers.get(i + 1) ?? i) + 1);
  return names.map((at, i) => ({ name: tokens[at]?.text ?? "", rest: tokens.slice(at + 1, names[i + 1]) }));
}

export function loopsIn(tokens: readonly Token[], looking: ReadonlySet<string>): Loop[] {
  const closers = closersOf(tokens);
  return tokens.flatMap((token, i): Loop[] => {
    if (token.text === "goto") return [{ start: token, kind: "polls" }];
    const head = token.text === "for" ? headAt(tokens, i, closers) : undefined;
    if (head === undefined) return [];
    const body = (): Token[] => tokens.slice(head.brace + 1, closers.get(head.brace));
    return [{ start: tokens[head.brace], kind: head.isRange ? "counted" : kindOf(head.clauses, body(), looking) }];
  });
}

interface Head {
  brace: number;
  isRange: boolean;
  /** The tokens of the loop header, split at its semicolons. */
  clauses: Token[][];
}

/** Parses a loop header. A composite literal in the header has braces too, but the header continues after them. */
function headAt(tokens: readonly Token[], start: number, closers: ReadonlyMap<number, number>): Head | undefined {
  const starts = [start + 1];
  let [isRange, assigns] = [false, false];
  for (let i = start + 1; i < tokens.length && !/^[\])}]$/.test(tokens[i].text); i++) {
    const { text } = tokens[i];
    if (text === ";") starts.push(i + 1);
    isRange ||= text === "range";
    assigns ||= text === ":=" || text === "=";
    const end = closers.get(i) ?? i;
    const isInFirstClause = assigns && !isRange && starts.length === 1;
    if (text === "{" && endsStatement(tokens, end) && !isInFirstClause)
      return { brace: i, isRange, clauses: starts.map((from, n) => tokens.slice(from, starts[n + 1] ?? i)) };
    i = end;
  }
  return undefined;
}

function endsStatement(tokens: readonly Token[], at: number): boolean {
  const next = tokens.at(at + 1);
  return next === undefined || next.line > tokens[at].line || next.text === "}" || next.text === ";";
}

/** Classifies a loop. A loop that changes a variable in its own condition on every iteration is making progress, not waiting. */
function kindOf(clauses: readonly Token[][], body: readonly Token[], looking: ReadonlySet<string>): Loop["kind"] {
  const [condition, post = []] = clauses.length === 1 ? clauses : clauses.slice(1);
  if (looks(condition, looking)) return "polls";
  const tested = new Set(variablesIn(condition));
  const hasCounter = variablesIn(post).some((name) => tested.has(name));
  if (!looks(body, looking)) return hasCounter ? "counted" : "computes";
  return hasCounter || steppedIn(body).some((name) => tested.has(name)) ? "computes" : "polls";
}

/** Returns the variable names in these tokens. In a selector chain such as `a.b.c`, only the last name counts. */
function variablesIn(tokens: readonly Token[]): string[] {
  return tokens.flatMap(({ text }, i) => (/^[\p{L}_]/u.test(text) && tokens[i + 1]?.text !== "." ? text : []));
}

/** Returns the variables that `++`, `--`, `+=` or `-=` change outside of any inner block. */
function steppedIn(body: readonly Token[]): string[] {
  let depth = 0;
  return body.flatMap(({ text }, i) => {
    depth += Number(text === "{") - Number(text === "}");
    return depth === 0 && /^(\+[+=]|-[-=])$/.test(`${body[i + 1]?.text}${body[i + 2]?.text}`) ? text : [];
  });
}
