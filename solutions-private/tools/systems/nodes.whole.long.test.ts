/** The whole form of the suite that this file imports. */
import "./nodes.slow.test";
