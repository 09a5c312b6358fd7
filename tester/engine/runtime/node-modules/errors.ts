/** Errors for bad arguments, with Node's codes. */

export function wrongType(name: string, wanted: string): TypeError {
  return Object.assign(new TypeError(`The "${name}" argument must be ${wanted}`), { code: "ERR_INVALID_ARG_TYPE" });
}

export function outOfRange(message: string): RangeError {
  return Object.assign(new RangeError(message), { code: "ERR_OUT_OF_RANGE" });
}
