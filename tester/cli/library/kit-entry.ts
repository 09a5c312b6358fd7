/**
 * The entry point of raftlab/kit for scripts. In a course folder, it exports the kit built with that course's labs and settings.
 */
import "./load-library";
import { builtForCourse } from "../../build/installed/hand-over";

export * from "../../kit";

// The `export *` above is still needed in a course: `import` reads the names from it, and the values from here.
const ofCourse = builtForCourse("kit.js");
if (ofCourse !== undefined) require.cache[__filename]!.exports = ofCourse;
