/** The whole form of the suite that this file imports. */
import "./node-order.slow.test";
