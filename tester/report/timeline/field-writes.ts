/**
 * Collects the recorded writes to each node's fields, so that the timeline page can say which line gave a field its
 * value. Differences between states would miss a write of the same value, and any state behind an interface.
 *
 * A probe is an instrumented expression, and a hit is one evaluation of it.
 */
import { getOrInsert } from "../../base/get-or-insert";
import type { Probe } from "../../engine/runtime/program";
import { splitIntoSpans } from "../../engine/trace/turns";
import type { LoggedTurn } from "../../explain/replay/logged-turns";
import { overlap, withHolders } from "../../explain/replay/field-path";
import { asDuration, type RecordedHit } from "../../explain/replay/probed";
import type { Recording } from "../../explain/replay/recording";
import { WrittenFields, type FieldWrite } from "../../explain/replay/written-fields";
import { formatValues } from "../html-frame";
import type { FieldWrites, Write } from "./timeline-data";
import { MEMBER } from "./write-history";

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
    readonly field: string,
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

function describeWrite({ lines }: Recording, hit: RecordedHit): Omit<Row, "ns" | "line"> {
  const { turn, probe, result } = hit;
  const reads = lines.valuesOf(turn, probe, lines.executionOf(hit));
  const element = reads.flatMap(({ text, value }) => (probe.text.includes(`[${text}]`) ? value : [])).join();
  return { value: asDuration(result, turn.atUs), reads: formatValues(reads), element };
}

/** Returns the fields that each member in the code stands for, by file: `this.term` may be `Raft.term`. */
function collectMembers(writes: readonly FieldWrite[]): FieldWrites["members"] {
  const members = new Map<string, FieldWrites["members"][number]>();
  for (const [field, same] of Map.groupBy(writes, (write) => write.field))
    for (const [{ text }, [{ hit }]] of Map.groupBy(same, ({ target }) => target))
      for (const [name, holder] of text.matchAll(MEMBER)) {
        const named = withHolders(field).findLast((each) => each.endsWith(`.${name}`));
        const member = named && { text: `${holder}.${name}`, file: hit.probe.file, field: named };
        if (member) members.set(JSON.stringify(member), member);
      }
  return [...members.values()];
}

/**
 * Returns the last event of each turn that ran later than its first event suggests: after a pause, or after the turn of
 * another message that arrived at the same time.
 */
function findLateEnds({ events }: Recording, turns: readonly LoggedTurn[]): FieldWrites["lateEnds"] {
  const spanOf = new Int32Array(events.length);
  splitIntoSpans(events).forEach(({ first, last }, i) => spanOf.fill(i, first, last + 1));
  const late = turns.filter(({ n, end, previous }) => spanOf[n] !== spanOf[end] || (previous?.end ?? 0) > n);
  return Object.fromEntries(late.map(({ n, end }) => [n, end]));
}

/**
 * @param omitted the number of first events that the page leaves out
 * @param anchors the numbers of the events that a reader looks at first
 */
export function collectFieldWrites(run: Recording, omitted: number, anchors: readonly number[]): FieldWrites {
  const { events, lines, structure } = run;
  const allTurns = [...new Set(events.flatMap(({ n }) => lines.turnAt(n) ?? []))].sort((a, b) => a.end - b.end);
  const written = new WrittenFields(run, allTurns);
  const turns = allTurns.filter(({ n }) => n >= omitted);
  const writes = turns.map((turn) => written.writesIn(turn));
  const fields = new Set([
    ...written.shown,
    ...[...new Set(writes.flat().map(({ field }) => field))].flatMap(withHolders),
  ]);
  const overlapping = new Map<string, string[]>();
  const histories = new Map<string, History>();
  const historiesOf = (field: string, { server }: LoggedTurn): History[] =>
    getOrInsert(overlapping, field, () => [...fields].filter((each) => overlap(each, field))).map((each) =>
      getOrInsert(histories, `${server} ${each}`, () => new History(server, each)),
    );
  const lineIndexes = new Map<Probe, number>();
  for (const [i, turn] of turns.entries()) {
    const { lost, skipped } = lines.gapsOf(turn);
    const afterGaps = skipped.map((probe) => lines.hitsOf(turn).findLast((hit) => hit.probe === probe));
    for (const { hit, field, target } of writes[i]) {
      const write = { ...describeWrite(run, hit), line: getOrInsert(lineIndexes, hit.probe, () => lineIndexes.size) };
      for (const history of historiesOf(field, turn)) {
        if (afterGaps.includes(hit)) history.addGap(turn.n);
        history.add(turn.n, target.isWhole && history.field === field ? { ...write, isWhole: true } : write);
      }
    }
    for (const field of lost.flatMap((probe) => written.fieldsOf(probe, turn.server)))
      for (const history of historiesOf(field, turn)) history.addGap(turn.n);
  }
  const all = [...histories.values()];
  fitBudget(all, [...anchors, events.length], WRITES_MAX.base + WRITES_MAX.perEvent * (events.length - omitted));
  return {
    lines: [...lineIndexes.keys()].map(({ file, line, text }) => ({
      file,
      line,
      text: structure.textAt({ file, line }).trim(),
      target: text,
    })),
    members: collectMembers(writes.flat()),
    lists: all.map(({ node, field, rows }) => ({ node, field, writes: pack(rows) })),
    lost: turns.flatMap(({ isLost, previous, server, n }) => (isLost && !previous?.isLost ? { node: server, n } : [])),
    lateEnds: findLateEnds(run, turns),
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
