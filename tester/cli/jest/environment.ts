/** The jest environment for the labs' suites. It skips the remaining tests once a submission fails to compile. */
import type { Circus } from "@jest/types";
import { TestEnvironment } from "jest-environment-node";
import type { EnvironmentContext, JestEnvironmentConfig } from "@jest/environment";
import { SELECTION, SKIP_REST, type Selection } from "./channel";

export default class LabEnvironment extends TestEnvironment {
  constructor(config: JestEnvironmentConfig, context: EnvironmentContext) {
    super(config, context);
    const { testNamePattern: namePattern, testPathPatterns } = config.globalConfig;
    const selection: Selection = { namePattern, isBare: namePattern === undefined && !testPathPatterns.isSet() };
    Reflect.set(this.global, Symbol.for(SELECTION), selection);
  }

  readonly handleTestEvent = (event: Circus.Event): void => {
    if (event.name !== "test_start") return;
    if (Reflect.get(this.global, Symbol.for(SKIP_REST)) === true) event.test.mode = "skip";
  };
}
