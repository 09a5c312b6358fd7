/** Gives QuickJS the old properties of `RegExp` that describe the latest match, such as `RegExp.$1`. */

type Part = (match: RegExpExecArray) => string | undefined;

function listParts(): [names: string[], part: Part][] {
  return [
    [["input", "$_"], (match) => match.input],
    [["lastMatch", "$&"], (match) => match[0]],
    [["lastParen", "$+"], (match) => match.slice(1).at(-1)],
    [["leftContext", "$`"], (match) => match.input.slice(0, match.index)],
    [["rightContext", "$'"], (match) => match.input.slice(match.index + match[0].length)],
    ...[1, 2, 3, 4, 5, 6, 7, 8, 9].map((n): [string[], Part] => [[`$${n}`], (match) => match[n]]),
  ];
}

/** Every method that matches calls `exec`, once that is no longer the original. */
export function addLastMatch(): void {
  if (Object.hasOwn(RegExp, "$1")) return;
  const { exec } = RegExp.prototype;
  let latest: RegExpExecArray | undefined;
  RegExp.prototype.exec = function (text) {
    const match = exec.call(this, text);
    latest = match ?? latest;
    return match;
  };
  for (const [names, part] of listParts())
    for (const name of names) Object.defineProperty(RegExp, name, { get: () => (latest && part(latest)) ?? "" });
}
