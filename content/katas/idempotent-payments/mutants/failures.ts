/** Mutants that answer a failure wrongly or not at all: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'charges-without-the-store': {
    of: 'waits-with-sleep.ts',
    killedBy: 'unavailable-is-503',
    bug: 'Charges all the same when the store is unavailable: better paid than lost.',
    edits: [["return problem(503, 'store unavailable');", 'return pay(request, key, environment);']],
  },
  'saves-ten-times-a-second': {
    of: 'plain.js',
    killedBy: 'every-request-answered',
    bug: 'Tries to save the answer for as long as the store is away, ten times a second: more calls than a counterexample can show.',
    edits: [
      [
        "await store.update(key, { status: 'completed', response });",
        [
          "while (!(await store.update(key, { status: 'completed', response }).catch(() => false)))",
          '  await environment.sleep(100);',
        ],
      ],
    ],
  },
  'store-failure-after-the-charge-is-500': {
    of: 'state-machine.js',
    killedBy: 'unavailable-is-503',
    bug: 'Answers 500 when the answer could not be saved.',
    edits: [
      [
        "return context.response ?? reply(503, 'store');",
        "return context.response ? reply(500, 'store') : reply(503, 'store');",
      ],
    ],
  },
  'store-failure-is-500': {
    of: 'small-steps.ts',
    killedBy: 'unavailable-is-503',
    bug: 'Answers 500 where the store is unavailable.',
    edits: [["503, 'Store unavailable'", "500, 'Store unavailable'"]],
  },
  'unreadable-record-is-no-record': {
    of: 'refuses-and-releases.ts',
    killedBy: 'unavailable-is-503',
    bug: 'Takes a record that cannot be read for one that is not there, and charges.',
    edits: [
      ['store.get(key)', 'store.get(key).catch(() => null)'],
      ["{ status: 409, body: { error: 'Try again' } }", 'await charge(request, key, charges)'],
    ],
  },
  'processor-failure-is-500': {
    of: 'refuses-and-releases.ts',
    killedBy: 'processor-failure-is-5xx',
    bug: 'Answers 500 where the processor is unavailable.',
    edits: [["codeOf(error) === 'CHARGE_TIMEOUT' ? 504 : 503", "codeOf(error) === 'CHARGE_TIMEOUT' ? 504 : 500"]],
  },
  'third-time-out-is-a-decline': {
    of: 'state-machine.js',
    killedBy: 'processor-failure-is-5xx',
    bug: 'After the third time-out in a row the card is said to be declined.',
    edits: [["code === 'CHARGE_TIMEOUT' ? 504 : 503", "code === 'CHARGE_TIMEOUT' ? 402 : 503"]],
  },
  'time-out-is-declined': {
    of: 'plain.js',
    killedBy: 'processor-failure-is-5xx',
    bug: 'Answers 402 after a time-out, although the money may have moved.',
    edits: [['CHARGE_TIMEOUT: 504', 'CHARGE_TIMEOUT: 402']],
  },
  'transient-failure-keeps-the-claim': {
    of: 'refuses-and-releases.ts',
    killedBy: 'transient-failure-stored-or-released',
    bug: 'Leaves the key claimed after a transient failure.',
    edits: [
      [
        [
          'if (response.status >= 500) await store.delete(key);',
          "else await store.update(key, { status: 'completed', response }, { createdAt });",
        ],
        "if (response.status < 500) await store.update(key, { status: 'completed', response }, { createdAt });",
      ],
    ],
  },
  'transient-failure-replayed-as-409': {
    of: 'waits-with-sleep.ts',
    killedBy: 'transient-failure-stored-or-released',
    bug: 'Stores a transient failure and then tells retries that it is still in progress.',
    edits: [
      [
        "if (record?.status === 'completed' && record.response) return record.response;",
        "if (record?.response) return record.response.status < 500 ? record.response : problem(409, 'in progress');",
      ],
    ],
  },
  'believes-that-a-taken-key-stays': {
    of: 'state-machine.js',
    killedBy: 'never-rejects',
    bug: 'Where the key was taken and is released before one looks whose it is, nothing is there to be read.',
    edits: [
      ["if (!c.seen) return 'claim';", ''],
      ['} catch {', ['} catch (error) {', '  if (error instanceof TypeError) throw error;']],
    ],
  },
  'store-failure-after-the-charge-rejects': {
    of: 'refuses-and-releases.ts',
    killedBy: 'never-rejects',
    bug: 'Lets the store’s failure through when the money has moved already.',
    edits: [
      [
        'await settle(environment, key, record, response).catch(() => undefined);',
        'await settle(environment, key, record, response);',
      ],
    ],
  },
  'store-failure-rejects': {
    of: 'refuses-and-releases.ts',
    killedBy: 'never-rejects',
    bug: 'Lets the store’s failure through.',
    edits: [
      [
        ['catch {', '  return unavailable;', '}'],
        ['finally {', '  void unavailable;', '}'],
      ],
    ],
  },
  'polls-for-ever': {
    of: 'polls-and-races.ts',
    killedBy: 'every-request-answered',
    bug: 'Polls until the record is completed, and never takes over or gives up.',
    edits: [['askedAt - found.createdAt > LEFT_BEHIND_MS', 'askedAt - found.createdAt > LEFT_BEHIND_MS * 1e6']],
  },
  'waits-for-ever': {
    of: 'waits-with-sleep.ts',
    killedBy: 'every-request-answered',
    bug: 'Waits for a claim whose owner may be dead.',
    edits: [['look < 120', 'look >= 0']],
  },
  'in-flight-is-nothing': {
    of: 'refuses-and-releases.ts',
    killedBy: 'answers-well-formed',
    bug: 'Returns nothing to a duplicate in flight.',
    edits: [["{ status: 409, body: { error: 'In progress' } }", 'undefined as unknown as Response']],
  },
  'card-token-misspelt': {
    of: 'plain.js',
    killedBy: 'calls-as-agreed',
    bug: 'Reads card_token by the name it has downstream, and sends nothing.',
    edits: [['cardToken: request.body.card_token', 'cardToken: request.body.cardToken']],
  },
  'created-by-the-machines-clock': {
    of: 'polls-and-races.ts',
    killedBy: 'calls-as-agreed',
    bug: 'Takes createdAt from a clock that is not the store’s.',
    edits: [
      ['createdAt = environment.now()', 'createdAt = Date.UTC(2025, 0, 1)'],
      ['? askedAt', '? createdAt'],
    ],
  },
  'created-in-seconds': {
    of: 'small-steps.ts',
    killedBy: 'calls-as-agreed',
    bug: 'Writes createdAt in seconds.',
    edits: [['createdAt: now(),', 'createdAt: Math.floor(now() / 1000),']],
  },
  'new-downstream-key-after-five-tries': {
    of: 'reopens-its-record.ts',
    killedBy: 'unknown-outcome-charged-once',
    bug: 'Counts tries in its record, and takes the downstream key for stuck after five.',
    edits: [
      ['readonly bornAt: Instant }', 'readonly bornAt: Instant; readonly tries: number }'],
      ['bornAt: since };', 'bornAt: since, tries: 1 };'],
      [
        'const won = await',
        ['const tries = Number((record.response?.body as { tries?: number })?.tries ?? 0) + 1;', 'const won = await'],
      ],
      ['bornAt: sealed.bornAt }', 'bornAt: sealed.bornAt, tries }'],
      [': { response };', ': { response: counted };'],
      ['const changes:', ['const counted = { ...response, body: { tries: claimed.tries } };', 'const changes:']],
      ['if (!free || expiring) return refused(record.response ?? busy);', 'if (!free) return refused(busy);'],
      ['const expiring = since - sealed.bornAt > LIFETIME - 2 * ABANDONED_AFTER;', ''],
      ['bornAt: claimed.bornAt }', 'bornAt: claimed.bornAt, stuck: claimed.tries > 5 }'],
    ],
  },
});
