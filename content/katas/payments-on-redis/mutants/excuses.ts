/** Handlers that bring about what excuses a right one. Some rule must catch each all the same. */
import { mutants } from '#content/testing/mutants.ts';

const charges = 'const response = await charge(charges, key, request.body);';

export default mutants({
  'retries-after-its-release': {
    of: 'plain.js',
    killedBy: 'charged-with-a-claim',
    bug: 'It releases the key after a failed charge, and then tries once more.',
    edits: [
      [
        charges,
        [
          'let response = await charge(charges, key, request.body);',
          'if (response.status >= 500) response = await release().then(() => charge(charges, key, request.body));',
        ],
      ],
    ],
  },
  'retries-a-decline-under-a-new-key': {
    of: 'plain.js',
    killedBy: 'declined-is-final',
    bug: 'It gives a declined card a second try, with another downstream key.',
    edits: [
      [
        charges,
        [
          'let response = await charge(charges, key, request.body);',
          'if (response.status === 402) response = await charge(charges, hash([key, 2]), request.body);',
        ],
      ],
    ],
  },
  'key-reused-is-409': {
    of: 'takes-over.ts',
    killedBy: 'answers-fit-what-happened',
    bug: 'It reports KEY_REUSED as a request in flight.',
    edits: [['KEY_REUSED: 422', 'KEY_REUSED: 409']],
  },
  'locked-key-is-503': {
    of: 'waits-and-stores.ts',
    killedBy: 'one-failure-does-not-lock',
    bug: 'It leaves an uncertain claim, and a retry that has waited for that in vain gets 503.',
    edits: [
      ['3_000', '150_000'],
      ['if ((await redis.get(key)) === claim) return true;', ''],
      ["refusal(409, 'The payment is in progress')", "refusal(503, 'No answer came')"],
    ],
  },
  'log-stands-for-a-claim': {
    of: 'plain.js',
    killedBy: 'one-create-at-a-time',
    bug: 'It charges although another request has the claim, after a write that keeps nobody out.',
    edits: [
      ['if (found !== null &&', ['await redis.set(uuid(), key, { PX: dayMs });', "if (found?.includes('response') &&"]],
    ],
  },
  'late-log-covers-a-lost-answer': {
    of: 'plain.js',
    killedBy: 'replay-repeats-the-answer',
    bug: 'It stores no answer, and a write nine minutes later keeps its request in flight.',
    edits: [
      ['hash, uuid }', 'hash, uuid, sleep }'],
      [
        'const completed = JSON.stringify({ fingerprint, response });',
        [
          'const completed = JSON.stringify({ fingerprint });',
          'void sleep(540_000).then(() => redis.set(uuid(), key, { PX: 1_000 })).catch(() => {});',
        ],
      ],
    ],
  },
  'waits-for-ever-after-a-lost-takeover': {
    of: 'takes-over.ts',
    killedBy: 'every-request-answered',
    bug: 'If another retry wins the takeover, it polls without end, although that server may die too.',
    edits: [
      [
        "return { answer: refusal(409, 'The payment is in progress') };",
        [
          "while (replaced && !replaced.includes('response') && (await redis.get(key)) === replaced);",
          "return { answer: refusal(409, 'The payment is in progress') };",
        ],
      ],
    ],
  },
});
