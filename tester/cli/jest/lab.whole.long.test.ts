/** The whole form of the suite that this file imports. */
import "./lab.e2e.test";
