/** The whole form of the suite that this file imports. */
import "./leaks.e2e.test";
