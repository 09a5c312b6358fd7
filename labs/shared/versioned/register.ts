/**
 * Checks the operations on one key as they return. Versions order the writes, so checking linearizability needs no
 * search. The check never rejects a linearizable history. It rejects every other history, provided that each put has a
 * unique value, and that each put's version argument is either one that a clerk has seen or one that the key never
 * reaches.
 */
import { fieldsOf, show, showResult, type Operation } from "./history";

/** Why a result isn't linearizable. */
export interface Contradiction {
  /** The failure message without its subject, which is the operation. For example, "returned OK, but …". */
  what: string;
  expected: string;
  /** The earlier operations that contradict the result. */
  witnesses: readonly Operation[];
  /** Set if the key went back to an older version. */
  isLost?: true;
}

const valueOf = (put: Operation): unknown => put.args[1];
const versionOf = (put: Operation): number => put.args[2] as number;
const isRefused = ({ result }: Operation): boolean => result === "ErrVersion" || result === "ErrNoKey";
/** A clerk may return ErrNoKey after a retry. A delayed attempt can still succeed, once others have created the key. */
const mayWrite = (put: Operation): boolean => !isRefused(put) || (put.result === "ErrNoKey" && put.calls.length > 1);

export class Register {
  /** All operations on the key, in the order in which they started. */
  readonly operations: Operation[] = [];
  /** For each version, starting at 1, the first operation whose result proves that the key has reached that version. */
  private readonly proofs: Operation[] = [];
  /** The put that created each version, where known, and the operation that revealed it. */
  private readonly writers = new Map<number, { put: Operation; shownBy: Operation }>();
  /** The puts, by their version argument. */
  private readonly puts = new Map<number, Operation[]>();
  /** The highest proven version at the start of each operation. */
  private readonly floors = new Map<Operation, number>();

  begin(operation: Operation): void {
    this.operations.push(operation);
    this.floors.set(operation, this.proofs.length);
    if (operation.op === "put") this.puts.set(versionOf(operation), [...this.putsAt(versionOf(operation)), operation]);
  }

  end(operation: Operation): Contradiction | undefined {
    if (operation.op === "get") return this.read(operation);
    if (operation.result === "OK") return this.checkWrite(operation);
    return isRefused(operation) ? this.checkRefusal(operation) : undefined;
  }

  private read(get: Operation): Contradiction | undefined {
    const { status, value, version } = fieldsOf(get.result);
    const seen = status === "OK" ? (version as number) : 0;
    if (seen < this.floors.get(get)!) return this.behind(get, `returned ${showResult(get.result)}`);
    if (status !== "OK") return undefined;
    const same = this.putsAt(seen - 1).filter((put) => valueOf(put) === value);
    const known = this.writers.get(seen);
    if (known !== undefined && same.includes(known.put)) return undefined;
    const shows = `returned ${showResult(get.result)}`;
    if (same.length === 0) {
      const expected =
        seen < 1 ? "ErrNoKey, or a version of at least 1" : `the value of a put with version ${seen - 1}`;
      return {
        what: `${shows}, but no put wrote that value at that version.`,
        expected,
        witnesses: this.putsAt(seen - 1),
      };
    }
    const put = same.find(mayWrite);
    if (put !== undefined) return this.recordVersion(seen, put, get, shows);
    const what = `${shows}, but the put of that value had returned ${showResult(same[0].result)}.`;
    return { what, expected: "a rejected put has no effect", witnesses: same };
  }

  private checkWrite(put: Operation): Contradiction | undefined {
    const version = versionOf(put);
    if (version < this.floors.get(put)!) return this.behind(put, "returned OK");
    return this.recordVersion(version + 1, put, put, "returned OK");
  }

  /** Records that `put` created `version`, as `shownBy` proves. Returns a contradiction if that is impossible. */
  private recordVersion(version: number, put: Operation, shownBy: Operation, shows: string): Contradiction | undefined {
    const known = this.writers.get(version);
    if (known !== undefined && valueOf(known.put) === valueOf(put) && known.put.result !== "OK") {
      this.writers.set(version, { put, shownBy });
      return;
    }
    const proof = known?.shownBy ?? this.proofs[version - 1];
    if (known === undefined ? this.floors.get(put)! >= version : known.put !== put) {
      const what = `${shows}, but another put had created version ${version}.`;
      return { what, expected: "one write per version", witnesses: [proof, put] };
    }
    if (!this.canReach(version - 1)) {
      const what = `${shows}, but no put could have created version ${version - 1}.`;
      return { what, expected: "consecutive versions", witnesses: [put] };
    }
    this.writers.set(version, { put, shownBy });
    this.prove(version, shownBy);
    return undefined;
  }

  private checkRefusal(put: Operation): Contradiction | undefined {
    const version = versionOf(put);
    const floor = this.floors.get(put)!;
    const returned = `returned ${showResult(put.result)}`;
    const known = this.writers.get(version + 1);
    if (known?.put === put && !this.putsAt(version).some((each) => mayWrite(each) && valueOf(each) === valueOf(put))) {
      const what = `${returned}, but a get had already returned its value.`;
      return { what, expected: "OK or ErrMaybe", witnesses: [known.shownBy] };
    }
    if (put.result === "ErrNoKey" && floor > 0) return this.behind(put, returned);
    if (put.result === "ErrNoKey" && version === 0)
      return { what: `${returned}, but a put with version 0 creates the key.`, expected: "OK", witnesses: [] };
    // ErrVersion proves that the key exists. If the key had reached `version` before the put started, it must now be
    // past it.
    const reached = put.result === "ErrNoKey" ? 0 : version <= floor ? version + 1 : 1;
    const needed = version < this.proofs.length ? version + 1 : reached;
    if (this.canReach(needed)) {
      this.prove(reached, put);
      return;
    }
    const what = `${returned}, but no other put could have created version ${needed}.`;
    const expected = needed === version + 1 ? "OK or ErrMaybe" : "ErrNoKey";
    return { what, expected, witnesses: this.putsAt(needed - 1) };
  }

  private behind(operation: Operation, shows: string): Contradiction {
    const floor = this.floors.get(operation)!;
    const known = this.writers.get(floor);
    const value = known === undefined ? "" : `${show(valueOf(known.put))} at `;
    const expected =
      operation.op === "get" ? `${value}version ${floor}, or a later one` : `the key at version ${floor} or later`;
    const what = `${shows}, but the key had reached version ${floor} before the operation started.`;
    const writes = known === undefined ? this.putsAt(floor - 1).filter(mayWrite) : [known.put];
    return { what, expected, witnesses: [this.proofs[floor - 1], ...writes.slice(-2)], isLost: true };
  }

  /**
   * Whether `version` could have been created by a put that wasn't rejected and that started before the version was
   * proven.
   */
  private canReach(version: number): boolean {
    return version === 0 || this.putsAt(version - 1).some((put) => mayWrite(put) && this.floors.get(put)! < version);
  }

  private prove(version: number, by: Operation): void {
    while (this.proofs.length < version) this.proofs.push(by);
  }

  private putsAt(version: number): readonly Operation[] {
    return this.puts.get(version) ?? [];
  }
}
