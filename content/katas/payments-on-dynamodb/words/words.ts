/** The words of payments on DynamoDB. */
import { yetAnswers } from '#content/families/payments/words/broken-answers.ts';
import { either } from '#content/families/payments/words/broken-calls.ts';
import { expiryInWords } from '#content/families/payments/words/own-format/entries.ts';
import { ownFormatStore } from '#content/families/payments/words/own-format/store.ts';
import { paymentsWords } from '#content/families/payments/words/payments-words.ts';
import type { PaymentMoment } from '#content/families/payments/words/scene.ts';
import { breach, type Breach } from '#content/words/telling.ts';
import { command } from './command.ts';

export const store = ownFormatStore({
  lane: 'DynamoDB',
  command,
  failures: {
    ConditionalCheckFailedException: { label: 'condition failed', brief: 'failed' },
    ThrottlingException: { label: 'throttled', brief: 'throttled' },
    TimeoutError: { label: 'timed out', brief: 'timed out' },
  },
  breaches: {
    'own-write-recognised': (moment) => yetAnswers(moment, 'met its own write, yet', 'its own write'),
    'no-answer-from-stale-read': either('after a stale read,', 'stale answer'),
    'every-item-expires': outlivesItsDay,
  },
});

export const words = paymentsWords(store);

function outlivesItsDay({ scene, index, event }: PaymentMoment): Breach | null {
  const record = scene.writeAt.get(index)?.record;
  if (!record) return null;
  const brief = record.expires === Infinity ? 'never expires' : 'expires late';
  return breach(brief, 'leaves an item that', expiryInWords(record, event.at));
}
