/** The whole form of the suite that this file imports. */
import "./submit-check.e2e.test";
