/** The whole form of the suite that this file imports. */
import "./one-screen.slow.test";
