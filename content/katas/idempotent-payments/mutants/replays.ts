/** Mutants that answer duplicates and retries wrongly: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'in-flight-is-202': {
    of: 'refuses-and-releases.ts',
    killedBy: 'in-flight-duplicate-refused-or-waits',
    bug: 'Answers 202 to a duplicate in flight.',
    edits: [["{ status: 409, body: { error: 'In progress' } }", "{ status: 202, body: { error: 'In progress' } }"]],
  },
  'in-flight-is-503': {
    of: 'state-machine.js',
    killedBy: 'in-flight-duplicate-refused-or-waits',
    bug: 'Answers 503 to a duplicate in flight, as if something had failed.',
    edits: [
      [
        "return askedAt - c.seen.createdAt > 120_000 ? 'takeOver' : reply(409, 'in flight');",
        "return askedAt - c.seen.createdAt > 120_000 ? 'takeOver' : reply(503, 'in flight');",
      ],
    ],
  },
  'waits-and-tells-something-else': {
    of: 'waits-with-sleep.ts',
    killedBy: 'in-flight-duplicate-refused-or-waits',
    bug: 'Waits for the first answer and repeats its body under another status.',
    edits: [
      [
        "if (record?.status === 'completed' && record.response) return record.response;",
        'if (record?.response) return look > 0 && record.response.status === 200 ? { ...record.response, status: 201 } : record.response;',
      ],
    ],
  },
  'replay-is-200': {
    of: 'refuses-and-releases.ts',
    killedBy: 'replay-repeats-the-answer',
    bug: 'Replays every success as 200, even if the first answer was 201.',
    edits: [
      [
        'if (found.response) return found.response;',
        [
          'if (found.response?.status === 201) return { ...found.response, status: 200 };',
          'if (found.response) return found.response;',
        ],
      ],
    ],
  },
  'replay-is-marked': {
    of: 'small-steps.ts',
    killedBy: 'replay-repeats-the-answer',
    bug: 'Adds to a replayed body that it is one.',
    edits: [
      [
        "return answered(answer(422, 'Key used for another request'));",
        [
          "return answered(answer(422, 'Key used for another request'));",
          'if (found.response?.status === 201)',
          '  return answered({ status: 201, body: { ...(found.response.body as object), replayed: true } });',
        ],
      ],
    ],
  },
  'retry-is-always-409': {
    of: 'state-machine.js',
    killedBy: 'replay-repeats-the-answer',
    bug: 'Answers 409 to every retry, finished or not.',
    edits: [
      ["c.seen.status === 'completed'", 'c.seen.response?.status === 402'],
      [
        "return c.seen.response ?? reply(503, 'no answer');",
        ['return c.seen.response;', "if (c.seen.status === 'completed') return reply(409, 'already paid');"],
      ],
    ],
  },
  'stores-less-than-it-answers': {
    of: 'plain.js',
    killedBy: 'replay-repeats-the-answer',
    bug: 'Answers more than it stores.',
    edits: [
      [
        "await store.update(key, { status: 'completed', response });",
        [
          "await store.update(key, { status: 'completed', response });",
          'if (response.status === 201) return { status: 201, body: { ...response.body, paid: true } };',
        ],
      ],
    ],
  },
  'declined-is-500': {
    of: 'waits-with-sleep.ts',
    killedBy: 'declined-is-final',
    bug: 'Answers 500 where the card was declined.',
    edits: [["return problem(402, 'declined');", "return problem(500, 'declined');"]],
  },
  'declined-is-released': {
    of: 'refuses-and-releases.ts',
    killedBy: 'declined-is-final',
    bug: 'Releases the key after a decline, so that the next request charges the card again.',
    edits: [['response.status >= 500', 'response.status >= 400']],
  },
  'declined-is-tried-again': {
    of: 'state-machine.js',
    killedBy: 'declined-is-final',
    bug: 'Takes a decline for a failure that passes.',
    edits: [
      [
        [
          "if (code === 'CARD_DECLINED') c.response = reply(402, 'declined');",
          "else if (left === 0) c.response = reply(code === 'CHARGE_TIMEOUT' ? 504 : 503, 'processor');",
        ],
        "if (left === 0) c.response = reply(code === 'CHARGE_TIMEOUT' ? 504 : 503, 'processor');",
      ],
    ],
  },
});
