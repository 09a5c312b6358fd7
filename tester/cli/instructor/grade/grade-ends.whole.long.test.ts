/**
 * The whole form of the suite that this file imports.
 *
 * @own-gate
 */
import "./grade-ends.slow.test";
