/** Mutants that charge twice or charge the wrong thing: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'check-then-act-twice-the-money': {
    of: 'refuses-and-releases.ts',
    killedBy: 'money-moves-once-per-key',
    bug: 'Looks first and inserts later, and the processor is given no key either.',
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
      ['cardToken, idempotencyKey: key', 'cardToken'],
    ],
  },
  'memory-of-one-server': {
    of: 'plain.js',
    killedBy: 'money-moves-once-per-key',
    bug: 'Remembers answers in a variable, which no other server has.',
    edits: [
      ['const TTL = 86400000;', 'const answers = new Map();'],
      ['{ store, charges, hash, now }', '{ charges, hash }'],
      ["const fresh = { requestHash, status: 'in_progress', response: null, createdAt: now() };", ''],
      ['if (!(await store.insert(key, fresh, { ttlMs: TTL }))) {', 'if (answers.has(key)) {'],
      ['await store.get(key)', 'answers.get(key)'],
      [
        "await store.update(key, { status: 'completed', response });",
        "answers.set(key, { requestHash, status: 'completed', response });",
      ],
    ],
  },
  'releases-what-it-could-not-save': {
    of: 'plain.js',
    killedBy: 'money-moves-once-per-key',
    bug: 'Deletes the key when the answer could not be saved, although the money has moved.',
    edits: [['} catch {', ['} catch {', '  await store.delete(key).catch(() => undefined);']]],
  },
  'fresh-downstream-key-per-attempt': {
    of: 'state-machine.js',
    killedBy: 'unknown-outcome-charged-once',
    bug: 'Tries again after a time-out under the next downstream key.',
    edits: [['`p-${c.key}`', '`p-${c.key}-${left}`']],
  },
  'fresh-downstream-key-per-request': {
    of: 'refuses-and-releases.ts',
    killedBy: 'unknown-outcome-charged-once',
    bug: 'Makes a downstream key per request, so that a retry after a time-out charges again.',
    edits: [
      ['found.createdAt > stale', 'found.createdAt > stale * 1e6'],
      ['request, key', 'request, `${key}-${now()}`'],
    ],
  },
  'releases-after-a-time-out-without-a-downstream-key': {
    of: 'plain.js',
    killedBy: 'unknown-outcome-charged-once',
    bug: 'Releases the key after a time-out, and the processor cannot tell the retry from a new payment.',
    edits: [
      [
        "await store.update(key, { status: 'completed', response });",
        [
          'if (response.status === 504) await store.delete(key);',
          "else await store.update(key, { status: 'completed', response });",
        ],
      ],
    ],
  },
  'takes-over-and-charges-anew': {
    of: 'refuses-and-releases.ts',
    killedBy: 'crash-charged-once',
    bug: 'Takes a stale claim over and charges under a fresh downstream key.',
    edits: [
      ['request, key', 'request, `${key}-${record.createdAt}`'],
      [
        [
          'if (response.status >= 500) await store.delete(key);',
          "else await store.update(key, { status: 'completed', response }, { createdAt });",
        ],
        "await store.update(key, { status: 'completed', response }, { createdAt });",
      ],
    ],
  },
  'downstream-key-from-the-body': {
    of: 'small-steps.ts',
    killedBy: 'different-keys-are-different-payments',
    bug: 'Derives the downstream key from the body: two orders of the same price become one.',
    edits: [["{ purpose: 'payment', key }", 'body']],
  },
  'keys-cut-short': {
    of: 'state-machine.js',
    killedBy: 'different-keys-are-different-payments',
    bug: 'Keeps the first 64 characters of the key.',
    edits: [["request.headers['idempotency-key']", "request.headers['idempotency-key']?.slice(0, 64)"]],
  },
  'downstream-key-cut-short': {
    of: 'polls-and-races.ts',
    killedBy: 'different-keys-are-different-payments',
    bug: 'Puts a prefix before the downstream key and cuts it to 255 characters, so that the last ones are lost.',
    edits: [['`charge:${key}`', '`charge:${key}`.slice(0, 255)']],
  },
  'keys-cut-by-one': {
    of: 'small-steps.ts',
    killedBy: 'different-keys-are-different-payments',
    bug: 'Keeps 254 of the 255 characters that a key may have.',
    edits: [["?? '').trim()", "?? '').trim().slice(0, 254)"]],
  },
  'keys-normalised': {
    of: 'waits-with-sleep.ts',
    killedBy: 'different-keys-are-different-payments',
    bug: 'Normalises the key, as if it were text for people.',
    edits: [["request.headers['idempotency-key']", "request.headers['idempotency-key']?.normalize('NFKC')"]],
  },
  'keys-read-as-numbers': {
    of: 'refuses-and-releases.ts',
    killedBy: 'different-keys-are-different-payments',
    bug: 'Takes a key of digits for a number.',
    edits: [
      [
        "if (!key) return { status: 400, body: { error: 'Idempotency-Key is missing' } };",
        [
          "if (!key) return { status: 400, body: { error: 'Idempotency-Key is missing' } };",
          'return pay(request, environment, Number.isFinite(Number(key)) ? String(Number(key)) : key);',
          '}',
          '',
          'async function pay(request: Request, environment: Environment, key: string): Promise<Response> {',
          '  const { store, charges, hash, now } = environment;',
        ],
      ],
      ['const { store, charges, hash, now } = environment;', ''],
    ],
  },
  'keys-without-blanks': {
    of: 'state-machine.js',
    killedBy: 'different-keys-are-different-payments',
    bug: 'Takes every blank out of the key, not only those at its ends.',
    edits: [["request.headers['idempotency-key']", "request.headers['idempotency-key']?.replace(/\\s+/g, '')"]],
  },
  'keys-in-lower-case': {
    of: 'plain.js',
    killedBy: 'different-keys-are-different-payments',
    bug: 'Folds the key’s case: two clients’ keys become one.',
    edits: [["request.headers['idempotency-key']", "request.headers['idempotency-key']?.toLowerCase()"]],
  },
  'one-downstream-key-for-all': {
    of: 'waits-with-sleep.ts',
    killedBy: 'different-keys-are-different-payments',
    bug: 'Sends the same downstream key with every payment.',
    edits: [['cardToken, idempotencyKey', "cardToken, idempotencyKey: idempotencyKey && 'payments'"]],
  },
  'store-key-is-the-body': {
    of: 'refuses-and-releases.ts',
    killedBy: 'different-keys-are-different-payments',
    bug: 'Stores under the body’s hash instead of the client’s key.',
    edits: [
      [
        [
          "const key = request.headers['idempotency-key'];",
          "if (!key) return { status: 400, body: { error: 'Idempotency-Key is missing' } };",
        ],
        [
          'const key = hash(request.body);',
          "if (!request.headers['idempotency-key']) return { status: 400, body: { error: 'Idempotency-Key is missing' } };",
        ],
      ],
    ],
  },
  'amount-in-units': {
    of: 'refuses-and-releases.ts',
    killedBy: 'charge-is-what-was-asked',
    bug: 'Takes the amount for cents and converts it.',
    edits: [['amount, currency, cardToken', 'amount: amount / 100, currency, cardToken']],
  },
  'currency-is-always-euro': {
    of: 'waits-with-sleep.ts',
    killedBy: 'charge-is-what-was-asked',
    bug: 'Charges everybody in euros.',
    edits: [['currency, cardToken', "currency: currency && 'EUR', cardToken"]],
  },
  'answer-not-stored': {
    of: 'small-steps.ts',
    killedBy: 'answer-names-a-charge',
    bug: 'Completes the record without the response, and replays an empty 201.',
    edits: [
      ["{ status: 'completed', response }", "{ status: 'completed', response: { status: response.status, body: {} } }"],
    ],
  },
  'body-as-text': {
    of: 'refuses-and-releases.ts',
    killedBy: 'answer-names-a-charge',
    bug: 'Answers with the body as JSON text.',
    edits: [['body: { id, amount, currency }', 'body: JSON.stringify({ id, amount, currency })']],
  },
  'id-under-another-name': {
    of: 'waits-with-sleep.ts',
    killedBy: 'answer-names-a-charge',
    bug: 'Answers with chargeId instead of id.',
    edits: [['body: charge', 'body: { chargeId: charge.id }']],
  },
  'in-flight-duplicate-gets-nothing': {
    of: 'plain.js',
    killedBy: 'answer-names-a-charge',
    bug: 'Replays the response of a record that has none yet.',
    edits: [
      [
        "return known !== null && known.status === 'completed' ? known.response : { status: 409, body: 'In progress' };",
        'return { status: 201, body: known?.response?.body ?? null };',
      ],
    ],
  },
  'time-out-is-success': {
    of: 'waits-with-sleep.ts',
    killedBy: 'answer-names-a-charge',
    bug: 'Answers 200 after a time-out, in good faith.',
    edits: [["504, 'unknown outcome'", "200, 'probably paid'"]],
  },
  'downstream-key-of-the-card': {
    of: 'refuses-and-releases.ts',
    killedBy: 'unknown-outcome-charged-once',
    bug: 'Puts the card into the downstream key, so another card pays again under a released key.',
    edits: [['idempotencyKey: key', 'idempotencyKey: `${key} ${cardToken}`']],
  },
  'first-claim-dates-the-downstream-key': {
    of: 'refuses-and-releases.ts',
    killedBy: 'unknown-outcome-charged-once',
    bug: 'Its downstream key holds the date, and it never takes over, so only a released key shows that.',
    edits: [
      ['charge(request, key, charges)', 'charge(request, `${key}/${Math.floor(now() / day)}`, charges)'],
      ['stale = 120_000', 'stale = Infinity'],
    ],
  },
});
