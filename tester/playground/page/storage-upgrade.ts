/**
 * Takes over what playgrounds up to 0.13 have put into the browser's local storage.
 *
 * The originals stay, since an open tab or another course's site at the same address may still use them. If such a page
 * changes a file later, that version is taken over too, and Undo brings back the one that it replaces.
 */
import { tryParseJson } from "../../base/text/json";
import { FileSet } from "./file-set";
import type { PageStorage } from "./storage";
import { StoredStack } from "./stored-stack";

type Texts = Readonly<Record<string, string>>;

/** Returns the texts by `group:name`. In 0.13 each had such a key. Before that, a group was one object, which wins. */
function listTexts(local: Texts): Texts {
  const own = Object.entries(local).filter(([key]) => key.startsWith("raftlab."));
  const single = own.filter(([key]) => key.includes(":"));
  const combined = own
    .filter(([key]) => !key.includes(":"))
    .flatMap(([key, json]) =>
      Object.entries((tryParseJson(json) ?? {}) as Texts).map(([name, text]) => [`${key}:${name}`, text]),
    );
  return Object.fromEntries([...single, ...combined].map(([key, text]) => [key.slice("raftlab.".length), text]));
}

function isStack(key: string): boolean {
  return key.startsWith("history.") || key.startsWith("choice:undo.");
}

/** Returns the keys of what it has stored. */
function takeStack(storage: PageStorage, key: string, json: string): string[] {
  const stack = new StoredStack(storage.group<object>(key.replace(":", ".")));
  const partsOf = (entry: Texts): object[] =>
    key.startsWith("history.") ? Object.entries(entry).map(([name, text]) => ({ [name]: text })) : [entry];
  return ((tryParseJson(json) ?? []) as Texts[]).flatMap((entry) => stack.push(...partsOf(entry)));
}

function takeText(storage: PageStorage, key: string, text: string): void {
  const [group, name] = key.split(/:(.*)/s);
  const stored = storage.group(group);
  if (group.startsWith("submission") && name in stored.load())
    new FileSet({}, storage, group).replace({ [name]: text });
  else stored.store({ [name]: text });
}

/** @param local the contents of the browser's local storage */
export function upgradeStorage(storage: PageStorage, local: Texts): void {
  const taken = storage.group("taken-from-local-storage");
  const known = taken.load();
  const changed = Object.entries(listTexts(local)).filter(([key, text]) => known[key] !== text);
  for (const [key, text] of changed.toSorted(([one], [other]) => Number(isStack(other)) - Number(isStack(one)))) {
    if (!isStack(key)) takeText(storage, key, text);
    // A text counts as taken only if the browser also stores it in its new place.
    storage.unstored.move(taken.keyOf(key), isStack(key) ? takeStack(storage, key, text) : [key]);
    taken.store({ [key]: text });
  }
}
