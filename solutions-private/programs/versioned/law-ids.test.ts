/** Reports and stored grades name a law by its id, so a new title must not change the id. */
import lab4a from "../../../labs/4a/lab";
import { SHARDED } from "../../../labs/shared/sharded/service";

test.each([
  "a-deposed-leader-ends-its-submits",
  "a-server-without-the-lead-lets-nobody-wait",
  "messages-have-the-form-of-the-handout",
  "a-group-refuses-old-numbers-and-only-those",
  "a-group-answers-a-change-after-it-has-applied-it",
])("the law %s keeps its id", (id) => {
  expect([...lab4a.laws!, ...SHARDED.laws].map(({ name }) => name)).toContain(id);
});
