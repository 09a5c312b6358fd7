/** The whole form of the suite that this file imports. */
import "./inside-text.slow.test";
