/**
 * The entry point of raftlab/kit for scripts. In a course folder, it exports the kit that was built for that course.
 */
import "./load-library";
import { builtForCourse } from "../../build/installed/delegate";

export * from "../../kit";

// In a course, swap in the course's kit. The `export *` above must stay: Node's `import` reads the exported names from
// it.
const ofCourse = builtForCourse("kit.js");
if (ofCourse !== undefined) require.cache[__filename]!.exports = ofCourse;
