/** File names, as the grader's other files need them. */
export { archiveEnding, isZip, showName } from "../../submission/file-name";
