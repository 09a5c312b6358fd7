/** The whole form of the suite that this file imports. */
import "./skeletons.slow.test";
