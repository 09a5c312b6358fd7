/** The whole form of the suite that this file imports. */
import "./every-scenario.slow.test";
