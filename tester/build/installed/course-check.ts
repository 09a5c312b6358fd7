/** Loads all of a course's tests and laws once, and compares its settings with them. course-build.ts runs this. */
import { settings } from "../../load-course";
import { objectionToSettings } from "../../grade/settings";

export const objection = objectionToSettings({ ...settings });
