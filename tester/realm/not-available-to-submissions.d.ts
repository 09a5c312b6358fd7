/**
 * starter/tsconfig.json resolves the name of every package to this file. It isn't a module, so an editor refuses the
 * import, as the tester does. docs/students/interface.md#imports lists what you may import.
 */
declare namespace NodeJS {}
