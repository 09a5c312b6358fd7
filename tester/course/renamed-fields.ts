/**
 * Keeps the old names of a definition's fields working. A definition has the value under both names, and a course may
 * spread it and override either one. So it also records the original value, which shows whether the old name was
 * overridden.
 */
const OLD_NAMES = { faults: "promises", dependsOn: "standsOn", continuationRounds: "sequels" } as const;

type Renamed = keyof typeof OLD_NAMES;

/** The key of a field's original value. A spread copies a symbol, but JSON and the check for unknown fields skip it. */
function originalKey(name: Renamed): symbol {
  return Symbol.for(`raftlab.original.${name}`);
}

/** Returns the value of a renamed field, under whichever name it was set. */
export function renamedField<T extends object, Name extends Renamed & keyof T>(definition: T, name: Name): T[Name] {
  const old: unknown = Reflect.get(definition, OLD_NAMES[name]);
  return old === Reflect.get(definition, originalKey(name)) ? definition[name] : (old as T[Name]);
}

/** Returns a copy of a definition that has a renamed field's value under both names. */
export function withBothNames<T extends object>(definition: T, name: Renamed & keyof T): T {
  const value = renamedField(definition, name);
  if (value === undefined && !(name in definition)) return { ...definition };
  return { ...definition, [name]: value, [OLD_NAMES[name]]: value, [originalKey(name)]: value };
}
