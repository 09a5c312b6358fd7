/** The whole form of the suite that this file imports. */
import "./class.e2e.test";
