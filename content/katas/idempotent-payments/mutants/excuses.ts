/** Handlers that bring about what excuses a right one. Some rule must catch each all the same. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'deletes-a-young-claim': {
    of: 'key-trimmed.ts',
    killedBy: 'young-claim-left-alone',
    bug: 'It deletes a claim after a minute, for the next retry to start afresh.',
    edits: [
      ['{ store }: Environment', '{ store, now }: Environment'],
      [
        'return record.response ??',
        [
          'if (!record.response && now() - record.createdAt > 60_000) await store.delete(key);',
          'return record.response ??',
        ],
      ],
    ],
  },
  'takes-over-and-releases': {
    of: 'state-machine.js',
    killedBy: 'left-claim-keeps-its-body',
    bug: 'It takes over an abandoned claim only to delete it, for the next retry to start afresh.',
    edits: [["won ? 'charge' : reply(", "won ? 'release' : reply("]],
  },
  'never-completes-its-record': {
    of: 'reopens-its-record.ts',
    killedBy: 'no-reprocessing',
    bug: 'It leaves a success in progress, so each retry asks the processor again.',
    edits: [['paid: true', 'paid: false']],
  },
  'gives-up-on-a-finished-payment': {
    of: 'state-machine.js',
    killedBy: 'completed-is-terminal',
    bug: 'It stores a 504 over a claim that looks abandoned by the time that it hears of it.',
    edits: [
      ['return askedAt -', 'return c.environment.now() -'],
      [
        '{ createdAt: c.record.createdAt }, expected',
        "{ status: 'completed', response: reply(504, 'unknown') }, expected",
      ],
      ["won ? 'charge' : reply(", "won ? reply(504, 'unknown') : reply("],
    ],
  },
});
