/**
 * Decides whether a build includes a Go file, following `go help buildconstraint`. Always assumes Linux on x86-64
 * without extra tags, so that a submission has the same files on every machine.
 */

/** The oldest supported minor version of Go. It is the first whose WebAssembly modules can export functions. */
export const MINOR_MIN = 24;

const SYSTEMS =
  "aix|android|darwin|dragonfly|freebsd|hurd|illumos|ios|js|linux|nacl|netbsd|openbsd|plan9|solaris|wasip1|windows|zos";
const PROCESSORS =
  "386|amd64|amd64p32|arm|armbe|arm64|arm64be|loong64|mips|mipsle|mips64|mips64le|mips64p32|mips64p32le|" +
  "ppc|ppc64|ppc64le|riscv|riscv64|s390|s390x|sparc|sparc64|wasm";
/** Matches the end of a file's base name that limits it to a platform, such as `_windows` or `_linux_arm64`. */
const SUFFIX = new RegExp(`_((?:${SYSTEMS})_(?:${PROCESSORS})|${SYSTEMS}|${PROCESSORS})(?:_test)?$`);

function isTagSet(tag: string, minor: number): boolean {
  const release = /^go1\.([1-9]\d*)$/.exec(tag)?.[1];
  return release === undefined ? /^(linux|unix|amd64|amd64\.v1|gc)$/.test(tag) : Number(release) <= minor;
}

/** Whether a name is that of a Go source file, and not a hidden file, a test, or a file for another platform. */
export function isSourceName(name: string): boolean {
  const tags = SUFFIX.exec(name.split(".", 1)[0])?.[1].split("_") ?? [];
  return name.endsWith(".go") && !/^[._]|_test\.go$/.test(name) && tags.every((tag) => isTagSet(tag, MINOR_MIN));
}

/** Whether a name is that of a file that only `go test` builds. */
export function isTestName(name: string): boolean {
  return name.endsWith("_test.go") && isSourceName(name.replace(/_test\.go$/, ".go"));
}

/** Whether Go 1.`minor` includes a file with this source. A `//go:build` line overrides the older `// +build` lines. */
export function isIncluded(source: string, minor: number): boolean {
  const comments = commentsBeforeCode(source);
  const constraint = comments.find((comment) => /^\/\/go:build\s/.test(comment));
  if (constraint !== undefined) return evaluateConstraint(constraint.slice("//go:build".length), minor);
  return oldConstraintsIn(source).every((old) =>
    evaluateConstraint(old.replace(/\s+/g, "||").replaceAll(",", "&&"), minor),
  );
}

/** Whether some supported version of Go may include the file. The build checks again with the installed version. */
export function mayBeIncluded(source: string): boolean {
  return isIncluded(source, MINOR_MIN) || isIncluded(source, Infinity);
}

function commentsBeforeCode(source: string): string[] {
  return [...source.matchAll(/\s*(\/\/.*|\/\*[^]*?\*\/)/gy)].map(([, comment]) => comment);
}

/** Returns the `// +build` lines. They count only in the leading comments, and only if a blank line follows them. */
function oldConstraintsIn(source: string): string[] {
  const lines = source.split("\n").map((line) => line.trim());
  const code = lines.findIndex((line) => line !== "" && !line.startsWith("//"));
  const head = lines.slice(0, Math.max(0, lines.lastIndexOf("", code)));
  return head.flatMap((line) => /^\/\/\s*\+build\s+(.+)/.exec(line)?.[1] ?? []);
}

/** Evaluates an expression of build tags with `!`, `&&`, `||` and parentheses. */
function evaluateConstraint(constraint: string, minor: number): boolean {
  const words = constraint.match(/[\p{L}\p{N}_.]+|&&|\|\||\S/gu) ?? [];
  const outer: Clause[] = [];
  let clause = newClause();
  for (const word of words) {
    if (word === "!") clause.negates = !clause.negates;
    else if (word === "||") clause = { ...newClause(), any: valueOf(clause) };
    else if (word === "(") {
      outer.push(clause);
      clause = newClause();
    } else if (word === ")") clause = addOperand(outer.pop() ?? newClause(), valueOf(clause));
    else if (word !== "&&") clause = addOperand(clause, isTagSet(word, minor));
  }
  return valueOf(clause);
}

/**
 * The parser's state inside one pair of parentheses: `any` is the value before the last `||`, and `all` the value after
 * it.
 */
interface Clause {
  any: boolean;
  all: boolean;
  negates: boolean;
}

function newClause(): Clause {
  return { any: false, all: true, negates: false };
}

/** Returns the state after one more operand of `&&`. The operand is negated first if a `!` preceded it. */
function addOperand({ any, all, negates }: Clause, value: boolean): Clause {
  return { any, all: all && value !== negates, negates: false };
}

function valueOf({ any, all }: Clause): boolean {
  return any || all;
}
