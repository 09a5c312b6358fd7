/** The whole form of the suite that this file imports. */
import "./cli.e2e.test";
