/** Mutants that process a payment twice: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'charges-where-the-record-is-gone': {
    of: 'state-machine.js',
    killedBy: 'charged-with-a-claim',
    bug: 'Where the key was taken and is free again by the time it looks, it charges without claiming it.',
    edits: [["if (!c.seen) return 'claim';", "if (!c.seen) return 'charge';"]],
  },
  'expired-is-its-own': {
    of: 'plain.js',
    killedBy: 'charged-with-a-claim',
    bug: 'Takes a record that expired between insert and get for a key that it may charge under.',
    edits: [
      ['if (known === null || known.requestHash === requestHash) {', 'if (known?.requestHash === requestHash) {'],
      ["return { status: 422, body: 'The key", "if (known !== null) return { status: 422, body: 'The key"],
    ],
  },
  'vanished-is-its-own': {
    of: 'polls-and-races.ts',
    killedBy: 'charged-with-a-claim',
    bug: 'Looks first; where insert fails all the same and the record has gone by then, it charges without a claim.',
    edits: [
      [
        ': await environment.store.insert(key, record, { ttlMs: KEPT_MS });',
        ': (await environment.store.insert(key, record, { ttlMs: KEPT_MS })) || !(await environment.store.get(key));',
      ],
    ],
  },
  'charges-before-it-looks': {
    of: 'waits-with-sleep.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'Charges first and asks the store afterwards, trusting the processor’s own deduplication.',
    edits: [
      ['let mine = false;', ['let mine = false;', 'const response = await pay(request, key, environment);']],
      ['const response = await pay(request, key, environment);', ''],
    ],
  },
  'check-then-act': {
    of: 'refuses-and-releases.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'Looks first and inserts later: two requests both find nothing.',
    edits: [
      [
        [
          'if (!(await store.insert(key, record, { ttlMs: day }))) {',
          '  const found = await store.get(key);',
          "  if (!found) return { status: 409, body: { error: 'Try again' } };",
        ],
        [
          'const found = await store.get(key);',
          'if (!found) await store.insert(key, record, { ttlMs: day });',
          'else {',
        ],
      ],
    ],
  },
  'hedged-charge': {
    of: 'state-machine.js',
    killedBy: 'one-create-at-a-time',
    bug: 'Asks the processor twice at once, to be faster.',
    edits: [
      [
        'c.environment.charges.create(order)',
        'Promise.race([c.environment.charges.create(order), c.environment.charges.create(order)])',
      ],
    ],
  },
  'insert-after-a-look-not-checked': {
    of: 'polls-and-races.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'Takes for granted that insert succeeds, as get has just found nothing.',
    edits: [
      [
        ': await environment.store.insert(key, record, { ttlMs: KEPT_MS });',
        ': (await environment.store.insert(key, record, { ttlMs: KEPT_MS }), true);',
      ],
    ],
  },
  'releases-while-the-charge-is-in-flight': {
    of: 'polls-and-races.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'Gives up on a charge after 50 ms and releases the key, while the call is still in flight.',
    edits: [['const PATIENCE_MS = 31_000;', 'const PATIENCE_MS = 50;']],
  },
  'relies-on-the-processor-alone': {
    of: 'small-steps.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'Keeps nothing: the downstream key is to do it all.',
    edits: [
      [
        [
          "const claim = await claimKey(key, request, environment).catch(() => answered(answer(503, 'Store unavailable')));",
          "if (claim.kind === 'answered') return claim.response;",
          'const response = await charge(request, key, environment);',
        ],
        'return charge(request, key, environment);',
      ],
      ['return settle(key, claim.record, response, environment);', ''],
    ],
  },
  'result-of-insert-ignored': {
    of: 'waits-with-sleep.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'Never looks at what insert resolved to.',
    edits: [['!mine', 'mine === null']],
  },
  'takes-over-after-half-a-minute': {
    of: 'small-steps.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'Calls a claim left behind after half a minute; claiming and charging may take longer.',
    edits: [['2 * 60 * 1000', '30 * 1000']],
  },
  'takes-over-after-ten-seconds': {
    of: 'refuses-and-releases.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'Calls a claim left behind after ten seconds, while a charge may take thirty.',
    edits: [['const stale = 120_000;', 'const stale = 10_000;']],
  },
  'takes-over-a-second-early': {
    of: 'refuses-and-releases.ts',
    killedBy: 'young-claim-left-alone',
    bug: 'Calls a claim left behind after 119 seconds.',
    edits: [['const stale = 120_000;', 'const stale = 119_000;']],
  },
  'takes-over-by-delete-and-insert': {
    of: 'polls-and-races.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'Deletes the stale claim and inserts its own: the next one deletes that.',
    edits: [
      [
        '(await environment.store.update(key, record, { createdAt: found.createdAt }))',
        '(await environment.store.delete(key).then(() => environment.store.insert(key, record, { ttlMs: KEPT_MS })))',
      ],
    ],
  },
  'takes-over-whatever-is-there': {
    of: 'refuses-and-releases.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'Takes a claim over without expecting the createdAt it saw: so does the next.',
    edits: [['record, { createdAt: found.createdAt }', 'record']],
  },
  'takes-over-without-a-mark': {
    of: 'state-machine.js',
    killedBy: 'one-create-at-a-time',
    bug: 'Takes over with an update that changes nothing, so that the next one expects the same and succeeds, too.',
    edits: [
      ['c.record.createdAt = c.environment.now();', ''],
      ['c.key, { createdAt: c.record.createdAt }', "c.key, { status: 'in_progress' }"],
    ],
  },
  'completed-before-the-charge': {
    of: 'small-steps.ts',
    killedBy: 'no-reprocessing',
    bug: 'Stores the success first and charges then.',
    edits: [
      [
        'return claim.response;',
        [
          'return claim.response;',
          'const { amount } = request.body;',
          'await settle(key, claim.record, { status: 201, body: { amount } }, environment);',
        ],
      ],
    ],
  },
  'claimed-as-completed': {
    of: 'plain.js',
    killedBy: 'completed-is-terminal',
    bug: 'Inserts the claim as a completed record, and overwrites it after the charge.',
    edits: [["status: 'in_progress'", "status: 'completed'"]],
  },
  'completed-before-the-outcome': {
    of: 'refuses-and-releases.ts',
    killedBy: 'completed-is-terminal',
    bug: 'Marks the record completed before the charge, and adds the answer later.',
    edits: [
      [
        'const response = await charge(request, key, charges);',
        [
          "await store.update(key, { status: 'completed' }).catch(() => false);",
          'const response = await charge(request, key, charges);',
        ],
      ],
    ],
  },
  'cleans-up-after-itself': {
    of: 'refuses-and-releases.ts',
    killedBy: 'completed-is-terminal',
    bug: 'Deletes the record once the payment is done.',
    edits: [
      [
        "await store.update(key, { status: 'completed', response }, { createdAt });",
        [
          "await store.update(key, { status: 'completed', response }, { createdAt });",
          'if (response.status === 201) await store.delete(key);',
        ],
      ],
    ],
  },
  'declined-is-reopened': {
    of: 'small-steps.ts',
    killedBy: 'completed-is-terminal',
    bug: 'Lets a retry of a declined payment take the record over.',
    edits: [['found.response!.status >= 500', 'found.response!.status >= 402']],
  },
  'other-body-frees-the-key': {
    of: 'refuses-and-releases.ts',
    killedBy: 'completed-is-terminal',
    bug: 'Throws the record away when another body comes under its key.',
    edits: [
      [
        "return { status: 409, body: { error: 'Try again' } };",
        [
          "return { status: 409, body: { error: 'Try again' } };",
          'if (found.requestHash !== record.requestHash) await store.delete(key);',
        ],
      ],
    ],
  },
  'reopens-completed-records': {
    of: 'polls-and-races.ts',
    killedBy: 'completed-is-terminal',
    bug: 'Marks the stored record as in progress before reading its status.',
    edits: [
      [
        'const found = await environment.store.get(key);',
        [
          'const found = await environment.store.get(key);',
          "if (found) await environment.store.update(key, { status: 'in_progress' }, { createdAt: found.createdAt });",
        ],
      ],
    ],
  },
  'release-not-awaited': {
    of: 'refuses-and-releases.ts',
    killedBy: 'saved-before-answered',
    bug: 'Answers a transient failure before the key is released.',
    edits: [['await store.delete(key);', 'void store.delete(key).catch(() => undefined);']],
  },
  'save-not-awaited': {
    of: 'refuses-and-releases.ts',
    killedBy: 'saved-before-answered',
    bug: 'Answers before its answer is stored.',
    edits: [['await settle(environment,', 'void settle(environment,']],
  },
  'saves-five-seconds-later': {
    of: 'waits-with-sleep.ts',
    killedBy: 'saved-before-answered',
    bug: 'Answers, and stores the answer when there is less to do.',
    edits: [
      [
        "await environment.store.update(key, { status: 'completed', response });",
        [
          'void environment',
          '  .sleep(5_000)',
          "  .then(() => environment.store.update(key, { status: 'completed', response }))",
          '  .catch(() => undefined);',
        ],
      ],
    ],
  },
  'saving-is-nobodys-business': {
    of: 'state-machine.js',
    killedBy: 'saved-before-answered',
    bug: 'Leaves the chain that stores the answer behind: if the store fails, the rejection reaches nobody.',
    edits: [
      [
        'await c.environment.store.update(c.key, changes, { createdAt: c.record.createdAt });',
        'c.environment.store.update(c.key, changes, { createdAt: c.record.createdAt }).then(() => c.response);',
      ],
    ],
  },
  'deletes-a-stored-failure': {
    of: 'refuses-and-releases.ts',
    killedBy: 'one-create-at-a-time',
    bug: 'Reopens a stored failure by deleting it, so the slower of two retries deletes the other’s claim.',
    edits: [
      ['if (response.status >= 500)', "if (JSON.stringify(response).includes('KEY_REUSED'))"],
      [
        'if (found.response) return',
        [
          'if (Number(found.response?.status) >= 500) return await reopen(key, request, environment);',
          'if (found.response) return',
        ],
      ],
      [
        'async function settle',
        [
          'async function reopen(key: string, request: Request, environment: Environment): Promise<Response> {',
          '  await environment.store.delete(key);',
          '  return handlePayment(request, environment);',
          '}',
          '',
          'async function settle',
        ],
      ],
    ],
  },
  'ignores-failed-renewals': {
    of: 'state-machine.js',
    killedBy: 'completed-is-terminal',
    bug: 'Works on although its renewals fail, and then releases a key that another request has paid.',
    edits: [
      [
        'await c.environment.sleep(1_000);',
        [
          'const createdAt = c.environment.now();',
          'const renewal = c.environment.store.update(c.key, { createdAt }, { createdAt: c.record.createdAt });',
          'if (await renewal.catch(() => false)) c.record.createdAt = createdAt;',
        ],
      ],
    ],
  },
  'reads-instead-of-awaiting': {
    of: 'plain.js',
    killedBy: 'saved-before-answered',
    bug: 'Does not await its update, and trusts that a later read cannot overtake it.',
    edits: [
      [
        "await store.update(key, { status: 'completed', response });",
        ["void store.update(key, { status: 'completed', response });", 'await store.get(key);'],
      ],
    ],
  },
  'gives-its-release-half-a-second': {
    of: 'refuses-and-releases.ts',
    killedBy: 'saved-before-answered',
    bug: 'Answers a transient failure after half a second, even if the key is not released yet.',
    edits: [
      ['{ store }: Env', '{ store, sleep }: Env'],
      ['await store.delete(key);', 'await Promise.race([store.delete(key), sleep(500)]);'],
    ],
  },
});
