// @slow
/** A failed condition is normal here, so the last failed call is often not to blame for an error. */
import { expect, test } from 'vitest';
import type { Language } from '#contract/language/languages.ts';
import { violationsOf } from '#contract/verdict/verdict.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';

const javascript = (handling: string) => `export async function handlePayment(request, { table }) {
  await table.deleteItem('k', { condition: { attributeExists: 'pk' } })${handling};
  return null.status;
}`;

const python = `from payments_on_dynamodb import *
async def handle_payment(request, env):
    try: await env.table.delete_item("k", condition=Attr("pk").exists())
    except ConditionalCheckFailed as failed:
        return failed.item["status"]`;

const go = `package solution
import ("context"; "dojo/dynamodb")
func HandlePayment(ctx context.Context, env dynamodb.Env, req dynamodb.Request) (resp dynamodb.Response) {
  env.Table.DeleteItem(ctx, &dynamodb.DeleteItemInput{Key: "k", Condition: dynamodb.Name("pk").AttributeExists()})
  return resp.Body.(dynamodb.Response)
}`;

test.for<[string, Language, string, number]>([
  ['a call whose error escapes', 'javascript', javascript(''), 2],
  ['a bug after a failed call in JavaScript', 'javascript', javascript('.catch(() => {})'), 3],
  ['a bug after a failed call in Python', 'python', python, 5],
  ['a bug after a failed call in Go @go', 'go', go, 5],
])('the verdict marks the line of %s', { timeout: 120_000 }, async ([, language, source, line]) => {
  const verdict = await judge.grade({ kata: 'payments-on-dynamodb', language, source, schedules: 1 });
  expect(violationsOf(verdict).find(({ invariant }) => invariant === 'never-rejects')).toMatchObject({ line });
});
