/** For tests: validates JSON against a JSON Schema. */
import Ajv from "ajv/dist/2020";

/** Returns a function that lists ajv's errors for a JSON string. */
export function validatorOf(schema: object): (text: string) => string[] {
  const validate = new Ajv({ allErrors: true, strict: true, strictRequired: false, strictTypes: false }).compile(
    schema,
  );
  return (text) => {
    validate(JSON.parse(text));
    return (validate.errors ?? []).map(({ instancePath, message }) => `${instancePath} ${message}`);
  };
}
