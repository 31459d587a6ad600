import type { Rubric } from '../../prose/rubric.ts';

/** The idempotency-key-header draft of the IETF, and the Amazon Builders’ Library on making retries safe. */
export const explanationKey: Rubric = {
  lines: [
    {
      id: 'claim',
      text: 'The key is claimed atomically before anything is charged, so only one concurrent request proceeds.',
      lookFor: ['atomic: an insert that fails if the key exists, not a read followed by a write', 'before the charge'],
    },
    {
      id: 'record',
      text: 'The outcome is stored under the key, and retries are answered from the record.',
      lookFor: ['same answer, same charge', 'final answers, including declines'],
    },
    {
      id: 'unknown',
      text: 'If the outcome is unknown, the charge is retried under the same downstream key, never a fresh one.',
      lookFor: ['a lost answer is not a failure', 'the processor’s own key is derived from ours'],
    },
  ],
  model:
    'The first request claims the client’s key in one atomic insert, charges under a key derived from it and stores the answer there, so every retry either waits for or replays that answer.',
  traps: [
    'Exactly-once delivery.',
    'Check whether the key exists, then insert it.',
    'A lock alone, without a stored answer.',
  ],
};
