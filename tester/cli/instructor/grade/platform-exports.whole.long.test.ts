/** The whole form of the suite that this file imports. */
import "./platform-exports.e2e.test";
