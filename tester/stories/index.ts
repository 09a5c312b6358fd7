/** The entry of `stories/`: finding the story that a token names. */
export { whyUnrepeatable } from "./editions";
export { checkEdits, storyNamed } from "./library";
