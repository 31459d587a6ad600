/** The words of payments on Redis. */
import { unlikeBefore, yetAnswers } from '#content/families/payments/words/broken-answers.ts';
import { movedAgain } from '#content/families/payments/words/broken-calls.ts';
import { lifeInWords } from '#content/families/payments/words/own-format/entries.ts';
import { ownFormatStore } from '#content/families/payments/words/own-format/store.ts';
import { paymentsWords } from '#content/families/payments/words/payments-words.ts';
import type { PaymentMoment } from '#content/families/payments/words/scene.ts';
import type { CallWords } from '#content/families/payments/words/store-words.ts';
import { inLine, member } from '#content/words/reading.ts';
import type { Breach } from '#content/words/telling.ts';
import type { TraceMessage } from '#contract/verdict/trace.ts';

export const store = ownFormatStore({
  lane: 'Redis',
  command,
  failures: {
    UNAVAILABLE: { label: 'Redis unavailable', brief: 'unavailable' },
    OOM: { label: 'out of memory', brief: 'OOM' },
  },
  breaches: { 'failover-charged-once': movedAgain, 'answer-survives-failover': answersDisagree },
});

export const words = paymentsWords(store);

/** As redis-cli spells it, but with times in words: "SET NX", and then "GET PX 24 h". */
function command({ type = 'a call', body }: TraceMessage): CallWords {
  const name = inLine(type.toUpperCase(), 10);
  const options = member(body, 'options');
  const given = (...flags: string[]) => flags.filter((flag) => (member(options, flag) ?? false) !== false);
  const ms = member(options, 'PX') ?? member(body, 'milliseconds');
  const life = ms === undefined ? [] : [typeof ms === 'number' ? lifeInWords(ms) : inLine(JSON.stringify(ms), 12)];
  const listed = [name, ...given('NX', 'XX', 'IFEQ')].join(' ');
  const detail = [...given('GET', 'KEEPTTL', 'PX'), ...life].join(' ');
  const whole = `${listed} ${detail}`.trimEnd();
  return { name, listed, detail, label: whole.length > 24 ? listed : whole, brief: type === 'set' ? listed : name };
}

/** The sentence starts from either the write of a success that was later replaced, or an earlier answer. */
function answersDisagree(moment: PaymentMoment): Breach {
  return moment.other?.event.message
    ? yetAnswers(moment, 'success overwritten,', 'success lost')
    : unlikeBefore(moment);
}
