/** Follows docs/instructors/start.md from an empty folder. */
import { describeStartPage } from "./class.fixture";

describeStartPage();
