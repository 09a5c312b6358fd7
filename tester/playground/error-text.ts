/** Returns an error's message and its stack. Only V8 repeats the message in the stack. */
export function describeError(error: unknown): string {
  const stack = (error instanceof Error && error.stack) || "";
  return stack.startsWith(String(error)) ? stack : `${String(error)}\n${stack}`.trimEnd();
}
