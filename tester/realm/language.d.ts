/** The built-ins of Node 26 that TypeScript 6.0 doesn't declare, or declares only with others that a realm lacks. */

interface IteratorConstructor {
  /** Returns an iterator over the values of each iterable in turn. */
  concat<T extends readonly unknown[]>(
    ...iterables: { [K in keyof T]: Iterable<T[K]> & object }
  ): IteratorObject<T[number], undefined, unknown>;
}

interface JSON {
  /** For a primitive, `context.source` is its text. */
  parse(text: string, reviver: (this: any, key: string, value: any, context: { source?: string }) => any): any;
  /** Returns an object that `JSON.stringify` writes as this text. */
  rawJSON(text: string): { readonly rawJSON: string };
  isRawJSON(value: unknown): value is { readonly rawJSON: string };
}

interface ErrorConstructor {
  /** Gives `target` the current stack, without the frames from `constructor` inward. */
  captureStackTrace(target: object, constructor?: Function): void;
}

interface ArrayBuffer {
  get detached(): boolean;
  /** Moves the bytes to a new buffer, and detaches this one. */
  transfer(newByteLength?: number): ArrayBuffer;
  transferToFixedLength(newByteLength?: number): ArrayBuffer;
}
