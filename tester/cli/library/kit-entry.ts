/**
 * The entry point of raftlab/kit for scripts. In a course folder, it exports the kit that was built for that course.
 */
import "./load-library";
import { loadFromCourseKit } from "../../build/installed/delegate";

export * from "../../kit";

// In a course, swap in the course's kit. The `export *` above must stay: Node's `import` reads the exported names from
// it.
const courseKit = loadFromCourseKit("kit.js");
if (courseKit !== undefined) require.cache[__filename]!.exports = courseKit;
