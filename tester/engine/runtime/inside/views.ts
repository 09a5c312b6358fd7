/** Reads buffers and typed arrays through captured getters, since the submission may have patched the originals. */
import { captureGetter } from "./builtins";

const TypedArray = Object.getPrototypeOf(Uint8Array.prototype) as object;
const DataViewPrototype = DataView.prototype;

export const { isView } = ArrayBuffer;
export const BytesBuiltin = Uint8Array;

/** Returns a typed array's class name, such as `Uint8Array`, or undefined for any other value. */
export const typedArrayName = captureGetter<(value: unknown) => string | undefined>(TypedArray, Symbol.toStringTag);
/** Returns a typed array's length. @throws TypeError for any other value */
export const elementsOf = captureGetter<(array: ArrayBufferView) => number>(TypedArray, "length");

type OfView<T> = (view: ArrayBufferView) => T;
const bufferOfArray = captureGetter<OfView<ArrayBuffer>>(TypedArray, "buffer");
const offsetOfArray = captureGetter<OfView<number>>(TypedArray, "byteOffset");
const bytesOfArray = captureGetter<OfView<number>>(TypedArray, "byteLength");
const bufferOfData = captureGetter<OfView<ArrayBuffer>>(DataViewPrototype, "buffer");
const offsetOfData = captureGetter<OfView<number>>(DataViewPrototype, "byteOffset");
const bytesOfData = captureGetter<OfView<number>>(DataViewPrototype, "byteLength");
const bytesOfBuffer = captureGetter<(buffer: unknown) => number>(ArrayBuffer.prototype, "byteLength");

export interface ByteRange {
  buffer: ArrayBuffer;
  offset: number;
  bytes: number;
}

export function byteRangeOf(view: ArrayBufferView): ByteRange {
  return typedArrayName(view) === undefined
    ? { buffer: bufferOfData(view), offset: offsetOfData(view), bytes: bytesOfData(view) }
    : { buffer: bufferOfArray(view), offset: offsetOfArray(view), bytes: bytesOfArray(view) };
}

/** Returns an ArrayBuffer's size in bytes, or undefined for any other value. */
export function sizeOfBuffer(value: unknown): number | undefined {
  try {
    return bytesOfBuffer(value);
  } catch {
    return undefined;
  }
}
