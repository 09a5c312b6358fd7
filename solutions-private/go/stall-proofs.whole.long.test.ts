/** The whole form of the suite that this file imports. */
import "./stall-proofs.slow.test";
