/** A browser replacement for the `SourceMap` class of `node:module`. */
import { originalPositionFor, TraceMap, type SourceMapInput } from "@jridgewell/trace-mapping";

export class SourceMap {
  private readonly map: TraceMap;

  constructor(payload: SourceMapInput) {
    this.map = new TraceMap(payload);
  }

  /** Lines and columns count from 0. */
  findEntry(line: number, column: number): object {
    const found = originalPositionFor(this.map, { line: line + 1, column });
    if (found.source === null) return {};
    return {
      generatedLine: line,
      originalSource: found.source,
      originalLine: found.line - 1,
      originalColumn: found.column,
    };
  }
}
