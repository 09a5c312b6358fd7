/** What the launcher loads first. It is small, because a course runs the commands of its own kit. */
export { startCommand } from "./delegate";
