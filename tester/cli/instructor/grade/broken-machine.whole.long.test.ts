/** The whole form of the suite that this file imports. */
import "./broken-machine.slow.test";
