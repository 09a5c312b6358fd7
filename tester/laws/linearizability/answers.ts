import { Grams } from "./grams";

/** The result of a lookup when no returned value has the prefix. */
export const NOWHERE = -1;

/** The estimated size of a node, including its entry in the parent's map. */
const NODE_BYTES = 256;

/**
 * A radix tree of the answers (the values that gets returned). Each node is a prefix of an answer, and is identified by
 * a number. Node 0 is the empty prefix. Edges are split on demand, when a lookup ends in the middle of one.
 */
export class Answers {
  private nodeBytes = 0;
  /** For each node, an answer that starts with the node's prefix. `length` holds the length of that prefix. */
  private readonly text: string[] = [""];
  private readonly length: number[] = [0];
  /** For each node, its children, keyed by the next character code. */
  private readonly children: (Map<number, number> | undefined)[] = [undefined];
  /** A node's descendants have preorder numbers in [first, last). */
  private readonly first: number[] = [0];
  private readonly last: number[] = [0];
  private readonly nodeOf = new Map<string, number>();
  /** The answers that aren't a prefix of another answer. */
  private readonly longest: string[] = [];
  private grams: Grams | undefined;

  constructor(answers: Iterable<string>) {
    for (const answer of answers) if (!this.nodeOf.has(answer)) this.nodeOf.set(answer, this.insert(answer));
    this.number();
  }

  get bytes(): number {
    return this.nodeBytes + (this.grams?.bytes ?? 0);
  }

  /** Returns the node of an answer that was passed to the constructor. */
  at(answer: string): number {
    return this.nodeOf.get(answer)!;
  }

  /** Appends `text` to the prefix of node `from`, and returns the node for the result, or {@link NOWHERE}. */
  walk(from: number, text: string): number {
    let node = from;
    for (let at = 0; at < text.length;) {
      const child = this.children[node]?.get(text.charCodeAt(at));
      if (child === undefined) return NOWHERE;
      const prefixLength = this.length[node];
      const size = Math.min(text.length - at, this.length[child] - prefixLength);
      if (!this.text[child].startsWith(text.slice(at, at + size), prefixLength)) return NOWHERE;
      at += size;
      node = prefixLength + size === this.length[child] ? child : this.split(node, child, prefixLength + size);
    }
    return node;
  }

  /** Whether the node's prefix starts with `text`. */
  startsWith(node: number, text: string): boolean {
    return this.length[node] >= text.length && this.text[node].startsWith(text);
  }

  /** Returns false only if no answer contains the text. */
  mayContain(text: string): boolean {
    this.grams ??= new Grams(this.longest);
    return this.grams.mayContain(text);
  }

  /**
   * Whether the answer of node `answer` starts with the prefix of `node`, that is, whether it lies in that node's
   * subtree.
   */
  isBelow(node: number, answer: number): boolean {
    const number = this.first[answer];
    return this.first[node] <= number && number < this.last[node];
  }

  private insert(answer: string): number {
    let node = 0;
    for (;;) {
      const prefixLength = this.length[node];
      if (prefixLength === answer.length) return node;
      const child = this.children[node]?.get(answer.charCodeAt(prefixLength));
      if (child === undefined) return this.add(node, answer, answer.length);
      const most = Math.min(this.length[child], answer.length);
      const text = this.text[child];
      let at = prefixLength + 1;
      while (at < most && text.charCodeAt(at) === answer.charCodeAt(at)) at++;
      node = at === this.length[child] ? child : this.split(node, child, at);
    }
  }

  private add(parent: number, text: string, length: number): number {
    const node = this.text.push(text) - 1;
    this.length.push(length);
    this.children.push(undefined);
    this.first.push(0);
    this.last.push(0);
    (this.children[parent] ??= new Map()).set(text.charCodeAt(this.length[parent]), node);
    this.nodeBytes += NODE_BYTES;
    return node;
  }

  /** Inserts a node between a parent and its child. The new node has the same descendants as the child. */
  private split(parent: number, child: number, length: number): number {
    const node = this.add(parent, this.text[child], length);
    this.children[node] = new Map([[this.text[child].charCodeAt(length), child]]);
    this.first[node] = this.first[child];
    this.last[node] = this.last[child];
    return node;
  }

  /** Numbers the nodes in preorder. It uses an explicit stack, because the tree can be very deep. */
  private number(): void {
    const stack = [0];
    let number = 0;
    while (stack.length > 0) {
      const node = stack.pop()!;
      // `~node` on the stack marks the end of that node's subtree.
      if (node < 0) {
        this.last[~node] = number;
        continue;
      }
      this.first[node] = number++;
      stack.push(~node);
      if (this.children[node] === undefined) this.longest.push(this.text[node]);
      for (const child of this.children[node]?.values() ?? []) stack.push(child);
    }
  }
}
