/**
 * Copies the fields of events into QuickJS, and those of effects out of it. JSON would be simpler, but writing and
 * parsing it in QuickJS takes a fifth of a run. Like quickjs-engine.ts, this file calls the instance's functions
 * directly. They take and return the addresses of values, which their caller must free.
 */
import { JSException, JSValueHandle, type QuickJS } from "quickjs-wasi";
import type { WireField } from "./wire";

/** ASCII up to this length is copied character by character, since a browser's encoder and decoder are slow to call. */
const SHORT_TEXT = 256;
const ASCII_MAX = 127;

const ADDRESS_BYTES = 4;
const ARGUMENTS_MAX = 8;

export class QuickJSValues {
  private readonly exports: ReturnType<QuickJS["_getExports"]>;
  /** The addresses of a call's arguments, of a short text, of a text's size, and of the C string "length". */
  private readonly argumentsAt: number;
  private readonly textAt: number;
  private readonly sizeAt: number;
  private readonly lengthAt: number;
  private views = { bytes: new Uint8Array(), words: new Uint32Array() };

  /** It allocates memory, so it must exist before a memory image is saved. */
  constructor(private readonly vm: QuickJS) {
    const exports = (this.exports = vm._getExports());
    this.argumentsAt = exports.malloc(ARGUMENTS_MAX * ADDRESS_BYTES);
    this.textAt = exports.malloc(SHORT_TEXT);
    this.sizeAt = exports.malloc(ADDRESS_BYTES);
    const length = new TextEncoder().encode("length\0");
    this.lengthAt = exports.malloc(length.length);
    this.memory.bytes.set(length, this.lengthAt);
  }

  /** Calls a function in the current runtime. A result that isn't a primitive becomes undefined. @throws JSException */
  call(callee: JSValueHandle, fields: readonly WireField[]): WireField {
    const { exports, argumentsAt } = this;
    const given = fields.map((field) => this.create(field));
    const { words } = this.memory;
    for (let i = 0; i < given.length; i++) words[argumentsAt / ADDRESS_BYTES + i] = given[i];
    const result = exports.qjs_call(callee.ptr, this.vm.undefined.ptr, given.length, argumentsAt);
    for (const value of given) exports.qjs_free_value(value);
    return this.take(result);
  }

  /** Copies the first `count` arrays of a table. It reads only their own elements, so it runs no code. */
  readRows(table: JSValueHandle, count: number): WireField[][] {
    const { exports } = this;
    const rows: WireField[][] = [];
    while (rows.length < count) {
      const row = exports.qjs_get_prop_uint32(table.ptr, rows.length);
      const length = this.take(exports.qjs_get_prop_string(row, this.lengthAt)) as number;
      const fields: WireField[] = [];
      while (fields.length < length) fields.push(this.take(exports.qjs_get_prop_uint32(row, fields.length)));
      exports.qjs_free_value(row);
      rows.push(fields);
    }
    return rows;
  }

  /** A view becomes empty when the memory grows. */
  private get memory(): typeof this.views {
    if (this.views.bytes.length > 0) return this.views;
    const { buffer } = this.exports.memory;
    return (this.views = { bytes: new Uint8Array(buffer), words: new Uint32Array(buffer) });
  }

  private create(field: WireField): number {
    const { exports } = this;
    if (typeof field === "number") return exports.qjs_new_number(field);
    if (typeof field === "string") return this.createShortText(field) ?? this.vm.newString(field).ptr;
    if (field === undefined) return exports.qjs_get_undefined();
    return field ? exports.qjs_get_true() : exports.qjs_get_false();
  }

  private createShortText(text: string): number | undefined {
    if (text.length > SHORT_TEXT) return undefined;
    const { textAt } = this;
    const { bytes } = this.memory;
    for (let i = 0; i < text.length; i++) {
      const code = text.charCodeAt(i);
      if (code > ASCII_MAX) return undefined;
      bytes[textAt + i] = code;
    }
    return this.exports.qjs_new_string(textAt, text.length);
  }

  /** Reads a value, and frees it. */
  private take(value: number): WireField {
    const field = this.read(value);
    this.exports.qjs_free_value(value);
    return field;
  }

  private read(value: number): WireField {
    const { exports } = this;
    if (exports.qjs_is_number(value)) return exports.qjs_get_float64(value);
    if (exports.qjs_is_string(value)) return this.readShortText(value) ?? new JSValueHandle(this.vm, value).toString();
    if (exports.qjs_is_exception(value)) throw new JSException(this.vm.getException());
    return exports.qjs_is_bool(value) ? exports.qjs_get_bool(value) !== 0 : undefined;
  }

  private readShortText(value: number): string | undefined {
    const { exports, sizeAt } = this;
    const address = exports.qjs_get_string_len(value, sizeAt);
    // There was no memory for the text's bytes.
    if (address === 0) throw new JSException(this.vm.getException());
    const { bytes, words } = this.memory;
    const size = words[sizeAt / ADDRESS_BYTES];
    const codes: number[] = [];
    if (size <= SHORT_TEXT)
      for (let i = 0; i < size && bytes[address + i] <= ASCII_MAX; i++) codes.push(bytes[address + i]);
    exports.qjs_free_cstring(address);
    return codes.length === size ? String.fromCharCode(...codes) : undefined;
  }
}
