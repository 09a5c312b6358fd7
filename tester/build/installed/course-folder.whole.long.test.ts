/** The whole form of the suite that this file imports. */
import "./course-folder.slow.test";
