/** An item that is scheduled for a point in virtual time. */
export interface Due {
  readonly atUs: number;
  /** The order of scheduling. If two items have the same `atUs`, the one that was scheduled first runs first. */
  readonly order: number;
  /** The item's index in the heap, which the queue maintains. Undefined while the item isn't queued. */
  place?: number | undefined;
}

function precedes(a: Due, b: Due): boolean {
  return a.atUs < b.atUs || (a.atUs === b.atUs && a.order < b.order);
}

/** Whether `a` is due first. A missing item is never due. */
export function isBefore(a: Due | undefined, b: Due | undefined): boolean {
  return a !== undefined && (b === undefined || precedes(a, b));
}

/** A binary heap of scheduled items, earliest first. Each operation costs O(log n). */
export class DueQueue<T extends Due> {
  private readonly heap: T[] = [];

  get size(): number {
    return this.heap.length;
  }

  push(item: T): void {
    this.siftUp(item, this.heap.push(item) - 1);
  }

  peek(): T | undefined {
    return this.heap.length === 0 ? undefined : this.heap[0];
  }

  pop(): T | undefined {
    if (this.heap.length === 0) return undefined;
    const first = this.heap[0];
    this.remove(first);
    return first;
  }

  /** Does nothing if the item isn't in the queue. */
  remove(item: T): void {
    const { place } = item;
    if (place === undefined || this.heap[place] !== item) return;
    item.place = undefined;
    const last = this.heap.pop()!;
    if (last !== item) this.siftUp(last, this.siftDown(place, last));
  }

  /** Sifts `item` up from the empty slot `from`, and stores it at its final index. */
  private siftUp(item: T, from: number): void {
    let hole = from;
    while (hole > 0) {
      const parent = (hole - 1) >> 1;
      if (!precedes(item, this.heap[parent])) break;
      this.put(this.heap[parent], hole);
      hole = parent;
    }
    this.put(item, hole);
  }

  /** Sifts the empty slot `from` down while a child precedes `item`. Returns the slot's final index. */
  private siftDown(from: number, item: T): number {
    const { heap } = this;
    for (let hole = from; ;) {
      let child = 2 * hole + 1;
      if (child + 1 < heap.length && precedes(heap[child + 1], heap[child])) child++;
      if (child >= heap.length || !precedes(heap[child], item)) return hole;
      this.put(heap[child], hole);
      hole = child;
    }
  }

  private put(item: T, place: number): void {
    this.heap[place] = item;
    item.place = place;
  }
}
