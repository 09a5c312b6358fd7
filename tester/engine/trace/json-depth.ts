/** This limit has its own file because realms import it, and every import runs its top-level code in each realm. */

/** The maximum nesting depth of JSON. It is far above any legitimate message, and far below a stack overflow. */
export const JSON_DEPTH_MAX = 100;
