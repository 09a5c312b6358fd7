/** Buffers and views of them, past whatever a submission has made of their getters. */
import { captureGetter } from "./builtins";

const TypedArray = Object.getPrototypeOf(Uint8Array.prototype) as object;
const DataViewPrototype = DataView.prototype;

export const { isView } = ArrayBuffer;
export const BytesBuiltin = Uint8Array;

/** `Uint8Array` and so on; `undefined` for anything else. */
export const typedArrayName = captureGetter<(value: unknown) => string | undefined>(TypedArray, Symbol.toStringTag);
/** Elements of a typed array. @throws TypeError for anything else */
export const elementsOf = captureGetter<(array: ArrayBufferView) => number>(TypedArray, "length");

type OfView<T> = (view: ArrayBufferView) => T;
const bufferOfArray = captureGetter<OfView<ArrayBuffer>>(TypedArray, "buffer");
const offsetOfArray = captureGetter<OfView<number>>(TypedArray, "byteOffset");
const bytesOfArray = captureGetter<OfView<number>>(TypedArray, "byteLength");
const bufferOfData = captureGetter<OfView<ArrayBuffer>>(DataViewPrototype, "buffer");
const offsetOfData = captureGetter<OfView<number>>(DataViewPrototype, "byteOffset");
const bytesOfData = captureGetter<OfView<number>>(DataViewPrototype, "byteLength");
const bytesOfBuffer = captureGetter<(buffer: unknown) => number>(ArrayBuffer.prototype, "byteLength");

/** What a view shows: bytes of a buffer. */
export interface Shown {
  buffer: ArrayBuffer;
  offset: number;
  bytes: number;
}

/** What a typed array or a DataView shows. */
export function shownBy(view: ArrayBufferView): Shown {
  return typedArrayName(view) === undefined
    ? { buffer: bufferOfData(view), offset: offsetOfData(view), bytes: bytesOfData(view) }
    : { buffer: bufferOfArray(view), offset: offsetOfArray(view), bytes: bytesOfArray(view) };
}

/** Bytes of a buffer; `undefined` for what is none. */
export function sizeOfBuffer(value: unknown): number | undefined {
  try {
    return bytesOfBuffer(value);
  } catch {
    return undefined;
  }
}
