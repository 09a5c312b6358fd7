/** The whole form of the suite that this file imports. */
import "./work.slow.test";
