/** The entry point of raftlab/kit for scripts. In a course folder, it exports the kit that was built for that course. */
import "./load-library";
import { builtForCourse } from "../../build/installed/hand-over";

export * from "../../kit";

// A course still needs the `export *` above: Node's `import` takes the names from it, and the values from the next lines.
const ofCourse = builtForCourse("kit.js");
if (ofCourse !== undefined) require.cache[__filename]!.exports = ofCourse;
