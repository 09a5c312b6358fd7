/** An error in a grading option. Its message can use either the command line's option names or the library's. */
import { UsageError } from "../base/usage-error";
import { optionOf, type ChoiceName } from "./folder/choices";

/** The message names command-line flags, such as `--late-penalty`. The library calls `sentence` with its own names. */
export class OptionError extends UsageError {
  constructor(readonly sentence: (nameOf: (option: ChoiceName | "out") => string) => string) {
    super(sentence((option) => `--${optionOf(option)}`));
  }
}
