/**
 * Collects the recorded writes to each node's fields, so that the timeline page can say which line gave a field its
 * value. Differences between states would miss a write of the same value, and any state behind an interface.
 *
 * A probe is an instrumented expression, and a step is one evaluation of it. Fields are known only by their names.
 */
import { getOrInsert } from "../../base/get-or-insert";
import type { Branch, Probe } from "../../engine/runtime/program";
import type { LoggedTurn } from "../../explain/replay/logged-turns";
import { changedField, targetOf } from "../../explain/replay/names";
import { asDuration, type RecordedStep } from "../../explain/replay/probed";
import type { Recording } from "../../explain/replay/recording";
import { formatValues } from "../html-frame";
import type { FieldWrites, Write } from "./timeline-data";

/** The budget of a page, in writes that aren't repeats. A longer run has a larger page anyway. */
const WRITES_MAX = { base: 1_000, perEvent: 0.1 };
/** How far back a repeat is looked for. That is enough for a write for each peer. */
const REPEATABLE_MAX = 16;

/** A write. Its `ns` are still event numbers, and `element` tells `next[1]` from `next[2]`. */
interface Row extends Write {
  element?: string;
}

/** The writes to one field, and those among them that a further write may repeat. */
class History {
  rows: Row[] = [];
  private repeatable: Row[] = [];

  constructor(
    readonly node: number,
    readonly name: string,
  ) {}

  /** A write repeats an earlier one if its line and its values are the same, and nothing in between has undone it. */
  add(n: number, write: Omit<Row, "ns">): void {
    const { line, value, reads, element } = write;
    const isSame = (row: Row): boolean => row.line === line && row.value === value && row.reads === reads;
    const isIntact = (row: Row): boolean =>
      isSame(row) || (!!element && !!row.element && row.element !== element) || (value !== "" && row.value === value);
    this.repeatable = this.repeatable.filter(isIntact).slice(-REPEATABLE_MAX);
    const repeated = this.repeatable.find(isSame);
    if (repeated !== undefined) return void repeated.ns.push(n);
    this.rows.push({ ...write, ns: [n] });
    this.repeatable.push(this.rows.at(-1)!);
  }

  addGap(n: number): void {
    this.rows.push({ ns: [n] });
    this.repeatable = [];
  }
}

/** Returns a call that stores through a pointer, such as `d.Decode(&rf.log)`, as a write to that field. */
function asWrite({ structure }: Recording, probe: Probe): Probe {
  const stores = probe.kind === "call" && /\.(Decode|Store|Add|Swap)\w*$/.test(probe.text);
  const target = stores
    ? structure
        .textAt(probe)
        .split(`${probe.text}(&`)[1]
        ?.match(/^[\w.]+/)?.[0]
    : undefined;
  return target === undefined ? probe : { ...probe, kind: "write", text: target };
}

/** Returns the fields that a probe changes. A literal counts only in a function that runs only at boots. */
function fieldsOf({ structure }: Recording, probe: Probe, later: ReadonlySet<Branch>): string[] {
  if (!structure.texts.has(probe.file)) return [];
  if (probe.kind === "field") return later.has(structure.around(probe).at(-1)!) ? [] : targetOf(probe);
  return changedField(probe) === undefined ? [] : [...new Set(targetOf(probe).slice(1))];
}

/** Adds to each write the fields inside its target: `this.saved = other` also writes those of `this.saved.term = 1`. */
function withInnerFields(fields: ReadonlyMap<Probe, string[]>): Map<Probe, string[]> {
  const paths = [...fields.values()].filter(({ length }) => length > 1);
  const inside = (outer: string | undefined): string[] =>
    paths.flatMap((path) => (path.includes(outer!) ? path.slice(path.indexOf(outer!) + 1) : []));
  return new Map([...fields].map(([probe, path]) => [probe, [...new Set([...path, ...inside(path.at(-1))])]]));
}

function describeWrite({ lines }: Recording, step: RecordedStep): Omit<Row, "ns" | "line"> {
  const { turn, probe, result } = step;
  const reads = lines.valuesOf(turn, probe, lines.executionOf(step));
  const element = reads.flatMap(({ text, value }) => (probe.text.includes(`[${text}]`) ? value : [])).join();
  return { value: asDuration(result, turn.atUs), reads: formatValues(reads), element };
}

/**
 * @param omitted the number of first events that the page leaves out
 * @param anchors the numbers of the events that a reader looks at first
 */
export function collectFieldWrites(run: Recording, omitted: number, anchors: readonly number[]): FieldWrites {
  const { events, lines, structure } = run;
  const histories = new Map<string, History>();
  const lineIndexes = new Map<Probe, number>();
  const turns = [...new Set(events.slice(omitted).flatMap(({ n }) => lines.turnAt(n) ?? []))];
  const paths = new Set(turns.flatMap(({ trigger, ran }) => (trigger?.kind === "boot" ? [] : ran)));
  const later = new Set([...paths].flatMap((ran) => lines.branchesOf({ ran })));
  const fields = withInnerFields(
    new Map(structure.probes.map((probe) => [probe, fieldsOf(run, asWrite(run, probe), later)])),
  );
  const historiesOf = (probe: Probe, turn: LoggedTurn): History[] =>
    fields
      .get(probe)!
      .map((name) => getOrInsert(histories, `${turn.server} ${name}`, () => new History(turn.server, name)));
  for (const turn of turns) {
    const { lost, skipped } = lines.gapsOf(turn);
    const steps = lines.stepsOf(turn);
    const afterGaps = skipped.map((probe) => steps.findLast((step) => step.probe === probe));
    for (const step of steps) {
      const written = historiesOf(step.probe, turn);
      if (written.length === 0) continue;
      const write = { ...describeWrite(run, step), line: getOrInsert(lineIndexes, step.probe, () => lineIndexes.size) };
      for (const history of written) {
        if (afterGaps.includes(step)) history.addGap(turn.n);
        history.add(turn.n, write);
      }
    }
    for (const history of lost.flatMap((probe) => historiesOf(probe, turn))) history.addGap(turn.n);
  }
  const all = [...histories.values()];
  fitBudget(all, [...anchors, events.length], WRITES_MAX.base + WRITES_MAX.perEvent * (events.length - omitted));
  const late = turns.filter(({ n, atUs }) => events[n].atUs !== atUs);
  return {
    lines: [...lineIndexes.keys()].map((probe) => {
      const { file, line, text } = asWrite(run, probe);
      return { file, line, text: structure.textAt({ file, line }).trim(), target: text };
    }),
    lists: all.map(({ node, name, rows }) => ({ node, name, writes: pack(rows) })),
    lost: turns.flatMap(({ isLost, previous, server, n }) => (isLost && !previous?.isLost ? { node: server, n } : [])),
    lateUs: Object.fromEntries(late.map(({ n, atUs }) => [n, atUs])),
  };
}

/** Keeps equally many writes of each field before each anchor, and turns the others into gaps. */
function fitBudget(histories: readonly History[], anchors: readonly number[], budget: number): void {
  const ages = new Map<Row, number>();
  for (const { rows } of histories)
    for (const anchor of anchors) {
      const earlier = rows.filter(({ ns, line }) => ns[0] <= anchor && line !== undefined);
      earlier.sort((a, b) => a.ns.at(-1)! - b.ns.at(-1)!).reverse();
      earlier.forEach((row, age) => ages.set(row, Math.min(age, ages.get(row) ?? age)));
    }
  const tooOld = [...ages.values()].sort((a, b) => a - b).at(budget) ?? Infinity;
  for (const each of histories)
    each.rows = each.rows.map((row) => (ages.get(row)! >= tooOld ? { ns: [row.ns[0]] } : row));
}

/** Merges gaps that follow each other, and stores the distances between repeats, which compress better. */
function pack(rows: readonly Row[]): Write[] {
  return rows
    .filter(({ line }, i) => line !== undefined || i === 0 || rows[i - 1].line !== undefined)
    .map(({ element: _, ns, ...write }) => ({ ...write, ns: ns.map((n, i) => n - (ns[i - 1] ?? 0)) }));
}
