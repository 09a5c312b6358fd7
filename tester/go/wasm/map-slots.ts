/**
 * Finds the entries of a Go map by reading a WebAssembly module's memory, so that a service's state can be shown
 * without running Go code. Since Go 1.24, a map is a Swiss table (`internal/runtime/maps`).
 */
import { WORD_BYTES, type RuntimeType, type RuntimeTypes } from "./runtime-types";

/** The offsets in `maps.Map` and `maps.table`. A map without a directory has a single group in its place. */
const MAP = { directory: 16, tables: 24 };
const TABLE = { groups: 16, lastGroup: 24 };
/** A slot's control byte has this bit if the slot is empty or deleted. */
const UNUSED = 0x80;
/** A table never has more groups. */
const GROUPS_MAX = 128;

export interface MapSlots {
  /** A struct of a key and a value. */
  type: RuntimeType;
  addresses: number[];
}

/** Returns up to `most` of the slots that are in use, or undefined if this release of Go builds maps in another way. */
export function findSlots(types: RuntimeTypes, map: number, mapType: RuntimeType, most: number): MapSlots | undefined {
  const group = types.at(mapType.elem);
  if (group.fields.length !== 2) return undefined;
  const [, slots] = group.fields;
  const array = types.at(slots.type);
  const type = types.at(array.elem);
  const limit = Math.min(types.word(map), most);
  const addresses: number[] = [];
  const { first, count } = groupsOf(types, map);
  for (let i = 0; i < count && addresses.length < limit; i++) {
    const at = first + i * group.size;
    for (let slot = 0; slot < WORD_BYTES && addresses.length < limit; slot++)
      if ((types.bytes[at + slot] & UNUSED) === 0) addresses.push(at + slots.offset + slot * type.size);
  }
  return type.fields.length === 2 ? { type, addresses } : undefined;
}

/** Returns the groups of the first table. A map gets a second one only after it has had hundreds of entries. */
function groupsOf(types: RuntimeTypes, map: number): { first: number; count: number } {
  const directory = types.word(map + MAP.directory);
  if (types.word(map + MAP.tables) === 0) return { first: directory, count: 1 };
  const table = types.word(directory);
  const count = Math.min(GROUPS_MAX, types.word(table + TABLE.lastGroup) + 1);
  return { first: types.word(table + TABLE.groups), count };
}

/** The offsets in an entry of a `sync.Map`'s trie (`internal/sync`). Its first byte tells it from an inner node. */
const ENTRY = { key: 16, value: 32 };
const CHILDREN = 16;

export function isSyncMap({ owner, fields }: RuntimeType): boolean {
  return owner === "sync" && fields.map(({ name }) => name).join() === "_,m";
}

/** Returns the addresses of the keys and values of a `sync.Map`, or undefined if it is built in another way. */
export function findSyncEntries(types: RuntimeTypes, at: number, type: RuntimeType): number[][] | undefined {
  const fieldOf = (struct: number, fieldName: string) => types.at(struct).fields.find(({ name }) => name === fieldName);
  const trie = type.fields.at(-1)!;
  const root = fieldOf(trie.type, "root");
  if (root === undefined) return undefined;
  // An atomic pointer names its target's type in an empty array of pointers.
  const children = fieldOf(types.at(types.at(types.at(root.type).fields[0].type).elem).elem, "children");
  if (children === undefined) return undefined;
  const entries: number[][] = [];
  const nodes = new Set([types.word(at + trie.offset + root.offset)]);
  for (const node of nodes) {
    if (node === 0) continue;
    if (types.bytes[node] !== 0) entries.push([node + ENTRY.key, node + ENTRY.value]);
    else for (let i = 0; i < CHILDREN; i++) nodes.add(types.word(node + children.offset + i * WORD_BYTES));
  }
  return entries;
}
