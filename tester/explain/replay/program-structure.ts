/**
 * A submission's structure, as its instrumentation shows it: what encloses a piece of code, and what calls a function.
 * A branch is a function or a block of the source, and a probe is an expression that reports its value in a replay.
 */
import { getOrInsert } from "../../base/get-or-insert";
import type { Branch, Code, Control, Probe } from "../../engine/runtime/program";
import { changedField, pathOf, endOfPath } from "./names";
import type { SourceLine } from "./ran-line";

export type ProbeFilter = (probe: Probe) => boolean;

/** Matches the same line breaks that source maps count. */
const LINE_BREAK = /\r\n?|[\n\u2028\u2029]/;

const SHORT_LINES = 4;

export class ProgramStructure {
  readonly probes: readonly Probe[];
  private readonly branches: readonly Branch[];
  readonly texts: ReadonlyMap<string, string[]>;
  private readonly byFunction: ReadonlyMap<Branch, Branch[]>;
  private readonly byName: ReadonlyMap<string, [string, Probe][]>;
  private readonly numbers: ReadonlyMap<Probe, number>;
  private readonly controls = new Set<string>();
  private readonly repeatedParts = new Map<Probe, Branch | undefined>();

  constructor({ branches = [], probes = [], texts = {} }: Code) {
    this.branches = branches;
    this.probes = probes;
    this.texts = new Map(Object.entries(texts).map(([file, text]) => [file, text.split(LINE_BREAK)]));
    this.byFunction = Map.groupBy(branches, (branch) => this.functionOf(branch));
    const names = probes.flatMap((probe) => [...new Set(pathOf(probe))].map((name): [string, Probe] => [name, probe]));
    this.byName = Map.groupBy(names, ([name]) => name);
    this.numbers = new Map(probes.map((probe, number) => [probe, number]));
    for (const { file, controls = [] } of branches)
      for (const { line, kind } of controls) this.controls.add(`${file}:${line}:${kind}`);
  }

  numberOf(probe: Probe): number {
    return this.numbers.get(probe) ?? -1;
  }

  /** Returns the probes whose expression has a name outside of its brackets, and that pass a filter. */
  findProbes(name: string | undefined, filter: ProbeFilter): Probe[] {
    return (this.byName.get(name ?? "") ?? []).map(([, probe]) => probe).filter(filter);
  }

  /** Returns the probes that change a field of a server's state. */
  writersOf(field: string | undefined): Probe[] {
    return this.findProbes(field, (probe) => changedField(probe) === field);
  }

  textAt({ file, line }: SourceLine): string {
    return this.texts.get(file)?.[line - 1] ?? "";
  }

  /** Whether a statement of one of these kinds starts in a line. */
  hasControl({ file, line }: SourceLine, ...kinds: Control["kind"][]): boolean {
    return kinds.some((kind) => this.controls.has(`${file}:${line}:${kind}`));
  }

  /** Returns the branches around a probe or a branch, innermost first. The last one is the function. */
  around({ within }: Pick<Probe, "within">): Branch[] {
    if (within === undefined) return [];
    const branch = this.branches[within];
    return branch.kind === "function" ? [branch] : [branch, ...this.around(branch)];
  }

  /** Returns the innermost function around a probe or a branch, which may be a callback. */
  ownFunctionOf(part: Pick<Probe, "within">): Branch | undefined {
    return this.around(part).at(-1);
  }

  functionOf(branch: Branch): Branch {
    return branch.kind === "function" ? branch : (this.ownFunctionOf(branch) ?? branch);
  }

  /** Returns the innermost function with a name, so that a callback counts as part of the function that holds it. */
  functionAround(part: Pick<Probe, "within">): Branch | undefined {
    const own = this.ownFunctionOf(part);
    return own === undefined || own.name !== undefined ? own : (this.functionAround(own) ?? own);
  }

  /** Returns the innermost function with a name around a line that has code. */
  functionAt({ file, line }: SourceLine): Branch | undefined {
    const within = this.branches.findLastIndex((branch) => branch.file === file && branch.lines.includes(line));
    return within < 0 ? undefined : this.functionAround({ within });
  }

  /** Returns a function's own branches, without those of the functions inside it. */
  branchesIn(outer: Branch): readonly Branch[] {
    return this.byFunction.get(outer) ?? [];
  }

  /** Whether a probe's function is only a few lines without a loop, such as an accessor. */
  isInShortFunction(probe: Probe): boolean {
    const own = this.byFunction.get(this.functionAround(probe)!) ?? [];
    return (
      own.length > 0 &&
      new Set(own.flatMap(({ lines }) => lines)).size <= SHORT_LINES &&
      !own.some((each) => this.isLoop(each))
    );
  }

  /** Whether a probe's function is short and changes no field, like an accessor or an assertion. */
  isInAccessor(probe: Probe): boolean {
    const own = this.functionAround(probe);
    const changesField: ProbeFilter = (each) => this.functionAround(each) === own && changedField(each) !== undefined;
    return this.isInShortFunction(probe) && !this.probes.some(changesField);
  }

  /** Returns the probe of the condition that selects a branch. For a loop over a list, returns those of its header. */
  testsOf(branch: Branch): Probe[] {
    const { test, file, decidedAt, within } = branch;
    if (test !== undefined) return this.probes.filter((probe) => probe.id === test.id && probe.file === file);
    return this.isLoop(branch)
      ? this.probes.filter((probe) => probe.line === decidedAt && probe.within === within)
      : [];
  }

  /** Returns the branches that a test selects among. */
  selectedBy({ id, file }: Probe): Branch[] {
    return this.branches.filter((branch) => branch.test?.id === id && branch.file === file);
  }

  isLoop({ kind, file, decidedAt }: Branch): boolean {
    return kind === "block" && this.hasControl({ file, line: decidedAt }, "loop");
  }

  /** Returns the innermost loop or function around a probe. A loop's header is in neither. */
  repeatedPartOf(probe: Probe): Branch | undefined {
    return getOrInsert(this.repeatedParts, probe, () =>
      this.hasControl(probe, "loop")
        ? undefined
        : this.around(probe).find((branch) => branch.kind === "function" || this.isLoop(branch)),
    );
  }

  /** Returns the probes that match the first filter that matches any. */
  find(...filters: readonly ProbeFilter[]): Probe[] {
    const lists = filters.map((filter) => this.probes.filter((each) => filter(each)));
    return lists.find(({ length }) => length > 0) ?? [];
  }

  /** Returns the calls of a function, or else the places that pass it on. A callback has the place where it stands. */
  callersOf({ name, file, line, within }: Branch): Probe[] {
    if (name === undefined) return within === undefined ? [] : [{ kind: "call", file, line, within, text: "" }];
    const calls = this.findProbes(name, (probe) => probe.kind === "call" && endOfPath(probe) === name);
    // A method of a field, such as `this.queue.push`, counts only if nothing else has that name.
    const direct = calls.filter((probe) => pathOf(probe).length <= 2);
    if (calls.length > 0) return direct.length > 0 ? direct : calls;
    return this.findProbes(name, ({ kind }) => kind === "read" || kind === "call");
  }
}
