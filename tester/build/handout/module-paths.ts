/**
 * Removes machine-specific paths from a bundle that goes into a handout. esbuild names each module by its real path: in
 * a comment, and in the method that wraps the module.
 */
const IN_A_COMMENT = /^( *\/\/ ).*node_modules\//gm;
const IN_A_METHOD = /"[^"\n]*node_modules\/(?=[^"\n]*"\([\w, ]*\) ?\{)/g;

/**
 * Shortens the paths of a bundle's packages. Otherwise, a handout would reveal where the instructor's packages are, and
 * its hash would depend on that. esbuild's `preserveSymlinks` won't do: it loses a linked package's dependencies.
 * A package whose real path isn't inside a node_modules folder keeps its path.
 */
export function withShortPaths(bundle: string): string {
  return bundle.replace(IN_A_COMMENT, "$1node_modules/").replace(IN_A_METHOD, '"node_modules/');
}
