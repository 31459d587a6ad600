'use client';
/** An exam's points, time and rules. The time keeps up while the learner reads. */
import { bothTimes, earningRule, resitRule } from '#app/(learn)/_course/exam-words.ts';
import { useDateWords } from '#app/(learn)/_course/use-date-words.ts';
import { useRunningTime } from '#app/(learn)/_course/use-running-time.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { counted } from '#contract/text/counted.ts';
import type { ExamOffer } from '#server/work/exam/offer.ts';
import { WithCode } from '#ui/text/with-code.tsx';
import { rulesOf, timeWords } from './offer-words.ts';

export function ExamTerms({ kata, offer }: { kata: Kata | null; offer: ExamOffer }) {
  const wordsOf = useDateWords();
  const { time, why, isCut } = timeWords(offer, useRunningTime(offer.readMs));
  return (
    <>
      <div className="grid grid-cols-2 gap-x-6 text-13 text-ink-2">
        <p>
          <b className="block text-20 text-ink">{counted(offer.points, 'point')} </b>
          {kata ? earningRule(offer.byStages) : 'You’ll see the kata, and how it earns points, when you start.'}{' '}
          {kata?.prose === 'argument' && 'The points need no argument.'}
        </p>
        <p>
          <b className={`block text-20 ${isCut ? 'text-ochre' : 'text-ink'}`}>{time} </b>
          {why} {offer.closes && `The exam closes ${bothTimes(wordsOf(offer.closes))}.`}
        </p>
      </div>
      {offer.kind === 'resit' && <p className="note note-ochre mt-4">{resitRule}</p>}
      <ul aria-label="Rules" className="mt-4 grid gap-2 border-y border-line py-4 text-ink-2">
        {rulesOf(kata, offer).map(({ lead, text }) => (
          <li key={lead}>
            <b className="text-ink">{lead}</b> <WithCode>{text}</WithCode>
          </li>
        ))}
      </ul>
    </>
  );
}
