/**
 * Decides whether a program's timers return objects, as in Node, or numbers. To the types, a handle is a number, so a
 * program may compare it, print it or test its `typeof`. Only a program that may use a handle's members needs objects.
 */

/** esbuild has removed the comments, and puts each declaration on a line of its own. */
const NAMES_A_MEMBER =
  /\.(refresh|ref|unref|hasRef)\b|Symbol\.dispose|DisposableStack|^ *(for (await )?\()?(await )?using \S+ (=|of) /m;

export function needsHandleObjects(modules: string): boolean {
  return NAMES_A_MEMBER.test(modules);
}
