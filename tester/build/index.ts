/** The entry of `build/`: handouts, courses and the platforms' bundles. */
export { buildOutputs } from "./bundling";
export { classroom50Files } from "./classroom50/bundle";
export { filesAt } from "./course/lab-files";
export { releaseOf } from "./course/release";
export { droppedOptions } from "./earlier-bundle";
export { gradescopeBundle, zipOf } from "./gradescope/bundle";
export { BUNDLED_NODE } from "./gradescope/node";
export { handoutOf } from "./handout/contents";
export { withEarlier, type HandoutOptions } from "./handout/earlier";
export { isStudents, withDependencies } from "./handout/starter";
export { installRest } from "./install-rest";
export { builtForCourse } from "./installed/delegate";
export { manifestIn, ownerOf, wantedBy } from "./installed/find-course";
export { newCourse, pathOfSpec } from "./installed/new-course";
export { vendoredKit } from "./installed/vendored-kit";
export { prairielearnFiles } from "./prairielearn/bundle";
export { siteParts } from "./site-parts";
