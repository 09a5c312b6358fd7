/**
 * The list of lab parts, for the type checker only. The build replaces it with the lab parts that it finds in labs/
 * (tester/build/course-sources/lab-list.ts), so you don't need to edit it.
 */
export { default as "1a" } from "./1a/lab";
export { default as "1b" } from "./1b/lab";
export { default as "2a" } from "./2a/lab";
export { default as "2b" } from "./2b/lab";
export { default as "2c" } from "./2c/lab";
export { default as "2d" } from "./2d/lab";
export { default as "3a" } from "./3a/lab";
export { default as "3b" } from "./3b/lab";
export { default as "4a" } from "./4a/lab";
export { default as "4b" } from "./4b/lab";
export { default as "4c" } from "./4c/lab";
export { default as "5a" } from "./5a/lab";
export { default as "5b" } from "./5b/lab";
export { default as "5c" } from "./5c/lab";
export { default as "6a" } from "./6a/lab";
export { default as "6b" } from "./6b/lab";
export { default as "px-1" } from "./px-1/lab";
export { default as "px-2" } from "./px-2/lab";
export { default as "vr-1" } from "./vr-1/lab";
export { default as "vr-2" } from "./vr-2/lab";
