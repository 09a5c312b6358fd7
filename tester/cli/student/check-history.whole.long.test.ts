/** The whole form of the suite that this file imports. */
import "./check-history.e2e.test";
