/**
 * Finds room for the labels of messages in the cluster view, by tracking which rectangles of the picture are occupied.
 */

/** A rectangle, given by its top left corner and its size. */
export interface Box {
  x: number;
  y: number;
  width: number;
  height: number;
}

export function boxAround({ x, y }: { x: number; y: number }, width: number, height = width): Box {
  return { x: x - width / 2, y: y - height / 2, width, height };
}

function isOverlapping(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

/** Tracks the occupied parts of a picture, so that no label covers a node or another label. */
export class FreeSpace {
  constructor(private readonly taken: Box[] = []) {}

  /** Occupies and returns the first candidate that is free. Returns undefined if none is. */
  claim<T extends Box>(...candidates: T[]): T | undefined {
    const found = candidates.find((box) => !this.taken.some((other) => isOverlapping(box, other)));
    if (found !== undefined) this.taken.push(found);
    return found;
  }
}
