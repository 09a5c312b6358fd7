/** A browser replacement for `node:path`. Paths are POSIX paths, and the working directory is `/`. */

export const sep = "/";

function normalizePath(path: string): string {
  const segments: string[] = [];
  for (const segment of path.split("/")) {
    if (segment === "..") {
      if (segments.length > 0 && segments.at(-1) !== "..") segments.pop();
      else if (!path.startsWith("/")) segments.push(segment);
    } else if (segment !== "" && segment !== ".") segments.push(segment);
  }
  return (path.startsWith("/") ? "/" : "") + segments.join("/") || ".";
}

export const join = (...parts: string[]): string => normalizePath(parts.filter((part) => part !== "").join("/"));

export function resolve(...parts: string[]): string {
  const last = parts.findLastIndex((part) => part.startsWith("/"));
  return join("/", ...parts.slice(Math.max(last, 0)));
}

export const basename = (path: string): string => path.slice(path.lastIndexOf("/") + 1);

export function dirname(path: string): string {
  const end = path.lastIndexOf("/");
  return end < 0 ? "." : path.slice(0, end) || "/";
}

export function relative(from: string, to: string): string {
  const [here, there] = [from, to].map((path) => resolve(path).split("/").filter(Boolean));
  const shared = here.findIndex((segment, i) => segment !== there[i]);
  const common = shared < 0 ? here.length : shared;
  return [...here.slice(common).map(() => ".."), ...there.slice(common)].join("/");
}

export const posix = { basename, dirname, join, relative, resolve, sep };
