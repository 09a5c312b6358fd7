import { Grams } from "./grams";

/** Nowhere: no answer begins so. */
export const NOWHERE = -1;

/** Bytes counted for a node, its share of the children included, and for an answer. */
const NODE_BYTES = 256;

/**
 * Texts, the answers, by what they have in common: a tree in which each path from the root spells the beginning of an
 * answer. A node is a beginning, known by its number; 0 is the empty one. Nodes are added where somebody stands.
 */
export class Answers {
  private nodeBytes = 0;
  /** Of each node: an answer that begins so, and how long the beginning is. */
  private readonly text: string[] = [""];
  private readonly length: number[] = [0];
  /** By the sign that follows. */
  private readonly children: (Map<number, number> | undefined)[] = [undefined];
  /** The answers below a node are those whose numbers lie in [first, last). */
  private readonly first: number[] = [0];
  private readonly last: number[] = [0];
  private readonly nodeOf = new Map<string, number>();
  /** Answers with which no other begins. */
  private readonly longest: string[] = [];
  private grams: Grams | undefined;

  constructor(answers: Iterable<string>) {
    for (const answer of answers) if (!this.nodeOf.has(answer)) this.nodeOf.set(answer, this.insert(answer));
    this.number();
  }

  /** About what the tree takes, bytes; the same on every machine. */
  get bytes(): number {
    return this.nodeBytes + (this.grams?.bytes ?? 0);
  }

  /** The node of an answer. */
  at(answer: string): number {
    return this.nodeOf.get(answer)!;
  }

  /** Where one gets from a node by a text, or {@link NOWHERE}. */
  walk(from: number, text: string): number {
    let node = from;
    for (let at = 0; at < text.length;) {
      const child = this.children[node]?.get(text.charCodeAt(at));
      if (child === undefined) return NOWHERE;
      const before = this.length[node];
      const size = Math.min(text.length - at, this.length[child] - before);
      if (!this.text[child].startsWith(text.slice(at, at + size), before)) return NOWHERE;
      at += size;
      node = before + size === this.length[child] ? child : this.split(node, child, before + size);
    }
    return node;
  }

  /** Whether the beginning that a node is begins itself with a text. */
  startsWith(node: number, text: string): boolean {
    return this.length[node] >= text.length && this.text[node].startsWith(text);
  }

  /** False only where no answer holds the text. */
  mayHold(text: string): boolean {
    this.grams ??= new Grams(this.longest);
    return this.grams.mayHold(text);
  }

  /** Whether an answer begins as the node says. */
  isBelow(node: number, answer: number): boolean {
    const number = this.first[answer];
    return this.first[node] <= number && number < this.last[node];
  }

  private insert(answer: string): number {
    let node = 0;
    for (;;) {
      const before = this.length[node];
      if (before === answer.length) return node;
      const child = this.children[node]?.get(answer.charCodeAt(before));
      if (child === undefined) return this.add(node, answer, answer.length);
      const most = Math.min(this.length[child], answer.length);
      const text = this.text[child];
      let at = before + 1;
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

  /** Puts a node between a node and its child. What is below it is what is below the child. */
  private split(parent: number, child: number, length: number): number {
    const node = this.add(parent, this.text[child], length);
    this.children[node] = new Map([[this.text[child].charCodeAt(length), child]]);
    this.first[node] = this.first[child];
    this.last[node] = this.last[child];
    return node;
  }

  /** Numbers the nodes so that those below one follow it. A stack of its own: answers may be long and nested in each other. */
  private number(): void {
    const stack = [0];
    let number = 0;
    while (stack.length > 0) {
      const node = stack.pop()!;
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
