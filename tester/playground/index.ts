/** The entry of the playground: links to it, and what its site is built from. */
export type { FoundSection } from "./handbook/section";
export type { Kit } from "./kit";
export { LANGUAGE, type Declarations } from "./language/declarations";
export { fragmentOf } from "./link";
export { SCENES, type DemoScene } from "./scenes/scene";
