/**
 * Reduces a lock file to some of its packages. It is plain JavaScript, because install.cjs runs before any
 * installation.
 */

function only(record, isKept) {
  return record && Object.fromEntries(Object.entries(record).filter(([name]) => isKept(name)));
}

/** Resolves a package as Node does: first in the node_modules of the package at `from`, then in those above it. */
function pathOf(name, from, packages) {
  const path = `${from && `${from}/`}node_modules/${name}`;
  if (path in packages) return path;
  if (from === "") throw new Error(`package-lock.json has no package ${name}`);
  return pathOf(name, from.slice(0, Math.max(0, from.lastIndexOf("/node_modules/"))), packages);
}

/**
 * Returns a lock entry without the omitted dependencies, and without its `dev` flags, since it is now needed at run
 * time.
 */
function without(leftOut, { dev: _, devOptional: __, ...entry }) {
  for (const field of ["dependencies", "peerDependencies"])
    if (field in entry) entry[field] = only(entry[field], (name) => !leftOut.test(name));
  return entry;
}

function lockFor(top, { lockfileVersion, packages }, leftOut = /^$/) {
  const kept = new Map([["", top]]);
  // The map grows during the loop.
  for (const [from, own] of kept) {
    const peers = only(own.peerDependencies, (name) => !own.peerDependenciesMeta?.[name]?.optional);
    for (const name of Object.keys({ ...own.dependencies, ...own.optionalDependencies, ...peers })) {
      const path = pathOf(name, from, packages);
      if (!kept.has(path)) kept.set(path, without(leftOut, packages[path]));
    }
  }
  return { lockfileVersion, packages: Object.fromEntries([...kept].sort(([a], [b]) => (a < b ? -1 : 1))) };
}

module.exports = { lockFor, only };
