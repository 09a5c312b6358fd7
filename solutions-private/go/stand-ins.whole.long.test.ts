/** The whole form of the suite that this file imports. */
import "./stand-ins.slow.test";
