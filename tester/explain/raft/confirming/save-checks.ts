/**
 * Tests whether we inferred the format of a student's compacted log correctly. It compares the start of each saved log,
 * as we read it, with the snapshot beside it and with what a restart recovers. The diagnosis ignores such logs if they
 * fail these checks (check.ts).
 *
 * A saved state's `base` is the last index that its snapshot covers, as we read it. `evidence` holds what the tester
 * saw for itself, whatever the student's formats. A check that "differs" becomes "recovered" if the program still finds
 * the right value, so we misread it, or "acted-on" if the program uses the wrong value too, so the mistake is its own.
 */
import type { EventOf, TraceEvent } from "../../../engine/trace/event";
import type { ParsedRun } from "../parsing/parsed-run";
import { termOfEntry, type SavedState } from "../saved-state";
import type { Check } from "./check";

/**
 * Returns the checks, and the saved states to which they apply: those that a server saves from its first snapshot on.
 */
export function compactionChecks(parsed: ParsedRun): { checks: Check[]; states: Set<string> } {
  // A run without snapshots has nothing to check.
  const events = parsed.evidence.isBeforeSnapshots(parsed.events.length) ? [] : parsed.events;
  const byServer = Map.groupBy(events, (event) => ("server" in event ? event.server : undefined));
  const disks = [...byServer.values()].map((own) => new DiskHistory(own, parsed));
  return { checks: disks.flatMap(({ checks }) => checks), states: new Set(disks.flatMap(({ states }) => states)) };
}

/** Follows one server, and checks each save that changes its snapshot or the start of its log. */
class DiskHistory {
  readonly checks: Check[] = [];
  readonly states: string[] = [];
  private disk: SavedState | undefined;
  private snapshot = "";
  /** The indices at which the snapshot on disk may end. */
  private snapshotEnds: readonly number[] = [];
  /** The index of the last snapshot that the service made, or that a leader sent. */
  private lastSnapshotIndex: number | undefined;
  private applied = 0;
  /**
   * For each saved number whose meaning we don't know, whether it is in use, which means neither 0 nor `base`. For
   * example, `false,true`. A number in use may hold the real start of the log.
   */
  private extraNumbersInUse = "";

  constructor(
    events: readonly TraceEvent[],
    private readonly parsed: ParsedRun,
  ) {
    for (const event of events) this.handleEvent(event);
  }

  private handleEvent(event: TraceEvent): void {
    const request = event.kind === "deliver" ? this.parsed.messages.requestOf(event.call) : undefined;
    const { snapshots } = this.parsed.evidence;
    if (request?.kind === "install" && (snapshots.size === 0 || snapshots.has(request.lastIncludedIndex)))
      this.lastSnapshotIndex = request.lastIncludedIndex;
    if (event.kind === "snapshot") this.lastSnapshotIndex = event.index;
    if (event.kind === "boot") this.applied = 0;
    if (event.kind === "save") this.onSave(event);
    if (event.kind === "apply" && this.applied === 0) this.onFirstApply(event.index);
    if (event.kind === "apply" || event.kind === "applySnapshot") this.applied = event.index;
  }

  /** The first entry that a restarted server applies shows where the program itself thinks that its snapshot ends. */
  private onFirstApply(index: number): void {
    const last = this.checks.at(-1);
    if (last?.result !== "differs" || this.disk === undefined || this.snapshotEnds.includes(this.disk.base)) return;
    if (this.snapshotEnds.includes(index - 1)) last.result = "recovered";
    else if (
      this.disk.base === index - 1 &&
      this.snapshotEnds.every((end) => end >= index) &&
      !this.extraNumbersInUse.includes("true")
    )
      last.result = "acted-on";
  }

  private onSave({ state, snapshot = this.snapshot }: EventOf<"save">): void {
    const { savedStates, evidence } = this.parsed;
    const previous = this.disk;
    const current = savedStates.read(state);
    const isNewSnapshot = snapshot !== this.snapshot && snapshot !== "";
    this.disk = current;
    this.snapshot = snapshot;
    // The tester doesn't see a student's service make a snapshot. Most services make one right after they apply an
    // entry.
    if (isNewSnapshot)
      this.snapshotEnds = evidence.endsOf(snapshot).length > 0 ? evidence.endsOf(snapshot) : [this.applied];
    if (current === undefined || (current.base === 0 && snapshot === "")) return;
    this.states.push(state);
    const numbers = savedStates.unreadNumbers(state);
    const extraNumbersInUse = numbers.map((value) => value !== 0 && value !== current.base).join();
    const moved = current.base - (previous?.base ?? 0);
    const isChanged = isNewSnapshot || moved > 0 || (moved === 0 && extraNumbersInUse !== this.extraNumbersInUse);
    this.extraNumbersInUse = extraNumbersInUse;
    if (!isChanged) return;
    // Programs may encode the log differently with a new snapshot, with a snapshot that they haven't applied yet, or
    // with other numbers in use. Each combination is judged separately.
    const context = [isNewSnapshot, this.snapshotEnds.some((end) => end <= this.applied), extraNumbersInUse].join();
    this.checks.push({ context, result: this.judgeSave(current, previous, numbers) });
  }

  /**
   * Compares one save with its snapshot. A wrong term for the snapshot counts against the inferred format only if the
   * right term is elsewhere in the save.
   */
  private judgeSave(
    { base, baseTerm, entries }: SavedState,
    previous: SavedState | undefined,
    numbers: readonly number[],
  ): Check["result"] {
    const { evidence } = this.parsed;
    const isSnapshotTerm = (term: number) =>
      evidence.hasTerm(base, term) ?? term === (previous && termOfEntry(previous, base));
    if (!isSnapshotTerm(baseTerm) && numbers.some(isSnapshotTerm)) return "recovered";
    const isAtSnapshot = this.snapshotEnds.includes(base) || base === this.lastSnapshotIndex;
    return isAtSnapshot && evidence.isPlacedAfter(base, entries) !== false ? "fits" : "differs";
  }
}
