/** The whole form of the suite that this file imports. */
import "./other-checkout.slow.test";
