/** Implements `DOMException`. The one maintained polyfill, in core-js, writes to the globals, which may be frozen. */

/** The names that have a legacy code, from 1. No name has the codes 2, 6 and 16. */
const NAMES_BY_CODE = `IndexSize - HierarchyRequest WrongDocument InvalidCharacter - NoModificationAllowed NotFound
  NotSupported InUseAttribute InvalidState Syntax InvalidModification Namespace InvalidAccess - TypeMismatch Security
  Network Abort URLMismatch QuotaExceeded Timeout InvalidNodeType DataClone`
  .split(/\s+/)
  .map((name) => `${name}Error`);

export class DOMException extends Error {
  constructor(message = "", nameOrOptions: string | { name?: string; cause?: unknown } = {}) {
    const options = typeof nameOrOptions === "string" ? { name: nameOrOptions } : nameOrOptions;
    super(message, options);
    Object.defineProperty(this, "name", { value: options.name ?? "Error", writable: true, configurable: true });
  }

  get code(): number {
    return NAMES_BY_CODE.indexOf(this.name) + 1;
  }
}
