/** The whole form of the suite that this file imports. */
import "./shell-block.slow.test";
