// @slow
/** What a learner who writes Python gets from the contract. The content test judges the solution and the mutants. */
import { expect, test } from 'vitest';
import { oddKey, tourOf } from '#content/families/payments/suite/testing/tour.ts';
import { judge } from '#grader/sandbox/testing/shared-judge.ts';

const kata = 'payments-on-dynamodb';
const timeout = { timeout: 120_000 };

const source = `
from payments_on_dynamodb import *

async def show(call):
    try:
        print(await call)
    except (TableError, ChargeError) as error:
        print(type(error).__name__, *([error.item] if isinstance(error, ConditionalCheckFailed) else []))

async def handle_payment(request, env):
    key = request.headers["idempotency-key"]
    table, n = env.table, Attr("n")
    await show(table.get_item("k"))
    await show(table.get_item("k"))
    await show(table.delete_item("k", condition=n.exists()))
    await show(table.put_item({"pk": "k", "n": 2, "old": True}, condition=n.not_exists()))
    await show(table.get_item("k"))
    await show(table.get_item("k", consistent_read=True))
    holds = n.eq(2) & n.ne(3) & n.lte(2) & n.gte(2) & n.lt(3) & n.gt(1) & ~(n.lt(2) | n.gt(2))
    await show(table.update_item("k", set={"n": 2.5}, remove=["old"], condition=holds))
    await show(table.put_item({"pk": "k"}, condition=holds))
    await show(table.delete_item("k", condition=holds | n.exists()))
    print((await table.update_item(key))["pk"])
    for downstream in (None, None, None, key):
        await show(env.charges.create(**request.body, idempotency_key=downstream))
    await show(env.charges.create(amount=1, currency="EUR", card_token="tok", idempotency_key=key))
    before = env.now()
    await env.sleep(250)
    print(env.now() - before, env.hash({"a": 1, "b": 2}) == env.hash({"b": 2, "a": 1}), env.uuid() != env.uuid())
    await table.put_item({"pk": key, "response": {"status": 201}})
`;

test('a program can use all of the contract, and a bad call is reported in Python’s words', timeout, async () => {
  const { printed, misuse } = await tourOf({ kata, language: 'python', source }, { kind: 'stale-reads', writes: 1 });
  expect(printed).toEqual([
    'Throttled',
    'TableTimeout',
    'ConditionalCheckFailed None',
    'None',
    'None',
    "{'pk': 'k', 'n': 2, 'old': True}",
    "{'pk': 'k', 'n': 2.5}",
    "ConditionalCheckFailed {'pk': 'k', 'n': 2.5}",
    'None',
    oddKey,
    'ChargeUnavailable',
    'ChargeTimeout',
    'CardDeclined',
    "Charge(id='ch_1', amount=1999, currency='EUR')",
    'KeyReused',
    '250 True True',
  ]);
  expect(misuse.message).toContain(
    'its attribute "response" is a dict, not a str, a number or a bool; the signature is put_item(item, condition=…)',
  );
  expect(misuse.line).toBe('await table.put_item({"pk": key, "response": {"status": 201}})');
});

test('a verdict explains `or` between conditions, even if the program catches the error', timeout, async () => {
  const source = `
from payments_on_dynamodb import *

async def handle_payment(request, env):
    try:
        await env.table.put_item({"pk": "k"}, condition=Attr("pk").not_exists() or Attr("n").lt(1))
    except Exception:
        return Response(503)
`;
  const message = expect.stringContaining('Write &, | and ~ instead of and, or and not') as unknown;
  const verdict = await judge.grade({ kata, language: 'python', source, schedules: 5 });
  expect(verdict).toMatchObject({ kind: 'failed', remarks: [{ message, line: 6 }] });
});
