/** Parses fixed declaration files once per process, because they take longer to parse than most submissions. */
import type ts from "typescript";

const parsed = new Map<string, ts.SourceFile | undefined>();

/**
 * Makes `host` cache the files for which `isFixed` is true. All programs that share them must have the same options.
 */
export function parseOnce(host: ts.CompilerHost, isFixed: (path: string) => boolean): ts.CompilerHost {
  const { getSourceFile } = host;
  host.getSourceFile = (path, ...rest) => {
    if (!isFixed(path)) return getSourceFile.call(host, path, ...rest);
    if (!parsed.has(path)) parsed.set(path, getSourceFile.call(host, path, ...rest));
    return parsed.get(path);
  };
  return host;
}
