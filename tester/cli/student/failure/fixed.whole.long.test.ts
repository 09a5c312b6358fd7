/** The whole form of the suite that this file imports. */
import "./fixed.e2e.test";
