/** Mutants that are typical of Python: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'insert-without-await': {
    of: 'claim-or-refuse.py',
    killedBy: 'charged-with-a-claim',
    bug: 'The insert is never awaited, and a coroutine is always true.',
    edits: [['if not await store.insert(', 'if not store.insert(']],
  },
  'return-in-finally': {
    of: 'context-manager.py',
    killedBy: 'answers-well-formed',
    bug: 'A return in finally replaces every other answer with None.',
    edits: [
      [
        'async def handle_payment(request, environment):',
        ['async def handle_payment(request, environment):', '    claim = None'],
      ],
      [
        ['except api.StoreUnavailable:', '    return api.Response(503, "Try again later")'],
        [
          'except api.StoreUnavailable:',
          '    return api.Response(503, "Try again later")',
          'finally:',
          '    return claim and claim.response',
        ],
      ],
    ],
  },
  'ttl-in-python-seconds': {
    of: 'context-manager.py',
    killedBy: 'keys-live-24-hours',
    bug: 'Gives ttl_ms in seconds.',
    edits: [['24 * 60 * 60 * 1000', '24 * 60 * 60']],
  },
  'wait-for-in-milliseconds': {
    of: 'waits-with-asyncio.py',
    killedBy: 'every-request-answered',
    bug: 'Gives wait_for milliseconds, although it counts in seconds.',
    edits: [['PATIENCE_SECONDS = 100', 'PATIENCE_SECONDS = 100_000']],
  },
  'gets-before-it-inserts': {
    of: 'context-manager.py',
    killedBy: 'charged-with-a-claim',
    bug: 'Takes an empty get for the claim, and ignores what insert returns.',
    edits: [
      [
        'if await store.insert(self.key, record, ttl_ms=24 * 60 * 60 * 1000):',
        ['if not await store.get(self.key):', '    await store.insert(self.key, record, ttl_ms=24 * 60 * 60 * 1000)'],
      ],
    ],
  },
  'update-without-await': {
    of: 'waits-with-asyncio.py',
    killedBy: 'replay-repeats-the-answer',
    bug: 'The update is never awaited, so it never happens.',
    edits: [['await environment.store.update(', 'environment.store.update(']],
  },
  'update-in-a-task': {
    of: 'waits-with-asyncio.py',
    killedBy: 'saved-before-answered',
    bug: 'Leaves the update to a task, and answers without waiting for it.',
    edits: [
      [
        'await environment.store.update(key, status="completed", response=response)',
        'asyncio.create_task(environment.store.update(key, status="completed", response=response))',
      ],
    ],
  },
  'except-timeout-error': {
    of: 'claim-or-refuse.py',
    killedBy: 'never-rejects',
    bug: 'Expects the built-in TimeoutError, so ChargeTimeout escapes.',
    edits: [
      ['except ChargeTimeout:', 'except TimeoutError:'],
      ['except ChargeError as error:', 'except ChargeUnavailable as error:'],
    ],
  },
  'bare-except': {
    of: 'claim-or-refuse.py',
    killedBy: 'processor-failure-is-5xx',
    bug: 'A bare except takes every failure for a decline.',
    edits: [
      [
        [
          'except CardDeclined:',
          '    return refusal(402, "Card declined")',
          'except ChargeTimeout:',
          '    return refusal(504, "CHARGE_TIMEOUT")',
          'except ChargeError as error:',
          '    return refusal(503, "CHARGE_UNAVAILABLE" if isinstance(error, ChargeUnavailable) else "KEY_REUSED")',
        ],
        ['except:', '    return refusal(402, "Card declined")'],
      ],
    ],
  },
  'hash-of-str': {
    of: 'claim-or-refuse.py',
    killedBy: 'member-order-does-not-matter',
    bug: 'Hashes str(body), which depends on the order of its keys.',
    edits: [['environment.hash(request.body)', 'environment.hash(str(request.body))']],
  },
  'built-in-hash': {
    of: 'claim-or-refuse.py',
    killedBy: 'calls-as-agreed',
    bug: 'Uses the built-in hash, which returns an int.',
    edits: [['environment.hash(request.body)', 'hash(frozenset(request.body.items()))']],
  },
  'built-in-hash-as-text': {
    of: 'claim-or-refuse.py',
    killedBy: 'same-body-is-the-same-request',
    bug: 'Uses the built-in hash, which differs from one server to the next.',
    edits: [['environment.hash(request.body)', 'str(hash(frozenset(request.body.items())))']],
  },
  'hash-of-the-dict-keys': {
    of: 'waits-with-asyncio.py',
    killedBy: 'other-body-refused',
    bug: 'Hashes sorted(body), which has the keys but not the values.',
    edits: [['environment.hash(request.body)', 'environment.hash(sorted(request.body))']],
  },
  'header-by-subscript': {
    of: 'claim-or-refuse.py',
    killedBy: 'never-rejects',
    bug: 'A missing header raises KeyError.',
    edits: [['request.headers.get("idempotency-key")', 'request.headers["idempotency-key"]']],
  },
  'module-dict-as-the-store': {
    of: 'waits-with-asyncio.py',
    killedBy: 'charged-with-a-claim',
    bug: 'Keeps its claims in a dict, which no other server sees.',
    edits: [
      ['TTL_MS = 86_400_000', 'claims = {}'],
      ['await environment.store.insert(key, claim, ttl_ms=TTL_MS)', 'claims.setdefault(key, claim) is claim'],
    ],
  },
  'thirty-lines-of-python': {
    of: 'claim-or-refuse.py',
    killedBy: 'handler-under-30-lines',
    bug: 'Semicolons hide that the function is thirty lines long.',
    edits: [
      [
        'store, now = environment.store, environment.now',
        'store = environment.store; now = environment.now; a = 1; b = 2; c = 3; d = 4',
      ],
    ],
  },
  'schema-is-an-unfilled-template': {
    of: 'context-manager.py',
    killedBy: 'schema-is-a-valid-table',
    bug: 'The string lacks its f, so the braces reach PostgreSQL.',
    edits: [['char(64)', 'char({HASH_LENGTH})']],
  },
  'row-with-swapped-arguments': {
    of: 'claim-or-refuse.py',
    killedBy: 'failure-modes-hold',
    bug: 'Two positional arguments of a row are swapped.',
    edits: [['504, 201, 1,', '201, 504, 1,']],
  },
  'answers-in-a-mutable-default': {
    of: 'waits-with-asyncio.py',
    killedBy: 'replay-repeats-the-answer',
    bug: 'Remembers answers in a default argument instead of the store.',
    edits: [
      [
        'async def pay(key: str, request: Request, environment: Environment)',
        'async def pay(key: str, request: Request, environment: Environment, answers={})',
      ],
      ['await environment.store.update(key, status="completed", response=response)', 'answers[key] = response'],
    ],
  },
  'sleeps-instead-of-awaiting-its-task': {
    of: 'claim-or-refuse.py',
    killedBy: 'saved-before-answered',
    bug: 'Leaves the last write to a task, and trusts that it is done after 100 ms.',
    edits: [
      ['from idempotent_payments import (', ['import asyncio', '', 'from idempotent_payments import (']],
      [
        'await settle(store, key, record, response)',
        ['asyncio.create_task(settle(store, key, record, response))', 'await asyncio.sleep(0.1)'],
      ],
    ],
  },
});
