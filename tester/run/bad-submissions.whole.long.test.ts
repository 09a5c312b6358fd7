/** The whole form of the suite that this file imports. */
import "./bad-submissions.e2e.test";
