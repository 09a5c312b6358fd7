/**
 * This limit has its own file because realms import it, and each realm runs the top-level code of every imported file.
 */

/**
 * The maximum nesting depth of JSON. No legitimate message comes close, and it is far too shallow to overflow the
 * stack.
 */
export const JSON_DEPTH_MAX = 100;
