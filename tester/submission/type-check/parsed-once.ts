/** Declarations that stay as they are, parsed once for all programs of a process: they take longer than most submissions. */
import type ts from "typescript";

const parsed = new Map<string, ts.SourceFile | undefined>();

/** Makes `host` keep the files that `isFixed` names. All programs that share them need the same options. */
export function parseOnce(host: ts.CompilerHost, isFixed: (path: string) => boolean): ts.CompilerHost {
  const { getSourceFile } = host;
  host.getSourceFile = (path, ...how) => {
    if (!isFixed(path)) return getSourceFile.call(host, path, ...how);
    if (!parsed.has(path)) parsed.set(path, getSourceFile.call(host, path, ...how));
    return parsed.get(path);
  };
  return host;
}
