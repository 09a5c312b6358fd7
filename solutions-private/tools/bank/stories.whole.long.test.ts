/** The whole form of the suite that this file imports. */
import "./stories.slow.test";
