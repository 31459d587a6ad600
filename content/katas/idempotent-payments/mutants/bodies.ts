/** Mutants that compare bodies wrongly: one bug each, with the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'compares-four-digits-of-the-card': {
    of: 'plain.js',
    killedBy: 'other-body-refused',
    bug: 'The fingerprint has only the last four characters of the card token.',
    edits: [
      [
        'const requestHash = hash(request.body);',
        [
          'const { amount, currency, card_token: card } = request.body;',
          'const requestHash = hash([amount, currency, card.slice(-4)]);',
        ],
      ],
    ],
  },
  'hash-compared-after-replay': {
    of: 'polls-and-races.ts',
    killedBy: 'other-body-refused',
    bug: 'Compares the hash only where there is nothing to replay.',
    edits: [
      ['if (found && found.requestHash !== requestHash) return refuse(422);', ''],
      [
        'return found.response!;',
        ['return found.response!;', 'if (found && found.requestHash !== requestHash) return refuse(422);'],
      ],
    ],
  },
  'hash-never-compared': {
    of: 'refuses-and-releases.ts',
    killedBy: 'other-body-refused',
    bug: 'Replays the first answer even if the body differs.',
    edits: [
      ["if (found.requestHash !== record.requestHash) return { status: 422, body: { error: 'Key reused' } };", ''],
    ],
  },
  'hash-of-the-amount': {
    of: 'small-steps.ts',
    killedBy: 'other-body-refused',
    bug: 'Takes the amount for the whole body.',
    edits: [['requestHash: hash(body),', 'requestHash: hash(body.amount),']],
  },
  'key-and-body-make-the-key': {
    of: 'waits-with-sleep.ts',
    killedBy: 'other-body-refused',
    bug: 'Stores under key and body together: another body is another payment.',
    edits: [
      ["key = request.headers['idempotency-key']", "sent = request.headers['idempotency-key']"],
      ["key === undefined || key === ''", "sent === undefined || sent === ''"],
      [
        'const createdAt = environment.now();',
        ['const key = `${sent}:${requestHash}`;', 'const createdAt = environment.now();'],
      ],
    ],
  },
  'other-body-is-409': {
    of: 'state-machine.js',
    killedBy: 'other-body-refused',
    bug: 'Answers 409 to another body, also when nothing is in flight any more.',
    edits: [["return reply(422, 'other body');", "return reply(409, 'other body');"]],
  },
  'stale-claim-is-anybodys': {
    of: 'refuses-and-releases.ts',
    killedBy: 'left-claim-keeps-its-body',
    bug: 'Compares the hash only with that of an answer, so that a stale claim is taken over for another body.',
    edits: [
      [
        'if (found.requestHash !== record.requestHash)',
        'if (found.response && found.requestHash !== record.requestHash)',
      ],
    ],
  },
  'hash-with-the-time': {
    of: 'small-steps.ts',
    killedBy: 'same-body-is-the-same-request',
    bug: 'Hashes the time with the body, so that no retry is ever the same.',
    edits: [['requestHash: hash(body),', 'requestHash: hash({ body, at: now() }),']],
  },
  'hash-of-body-and-agent': {
    of: 'plain.js',
    killedBy: 'headers-do-not-matter',
    bug: 'Hashes the client’s version with the body.',
    edits: [['hash(request.body)', "hash([request.headers['user-agent'], request.body])"]],
  },
  'hash-of-the-request': {
    of: 'refuses-and-releases.ts',
    killedBy: 'headers-do-not-matter',
    bug: 'Hashes the whole request, headers and all.',
    edits: [['hash(request.body)', 'hash(request)']],
  },
  'hash-of-printed-json': {
    of: 'refuses-and-releases.ts',
    killedBy: 'member-order-does-not-matter',
    bug: 'Hashes the body as JSON.stringify prints it, members in the order they came.',
    edits: [['hash(request.body)', 'hash(JSON.stringify(request.body))']],
  },
  'hash-of-the-values': {
    of: 'plain.js',
    killedBy: 'member-order-does-not-matter',
    bug: 'Hashes the list of the body’s values, in the order they came.',
    edits: [['hash(request.body)', 'hash(Object.values(request.body))']],
  },
});
