'use client';
/** An exam's points, time and rules. The time keeps up while the learner reads. */
import type { ReactNode } from 'react';
import { bothTimes, earningRule } from '#app/(learn)/_course/exam-words.ts';
import { useDateWords } from '#app/(learn)/_course/use-date-words.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { counted } from '#contract/text/counted.ts';
import { hasGoals } from '#contract/verdict/stages.ts';
import type { ExamOffer } from '#server/work/exam/offer.ts';
import { memoryTask } from '#ui/attempt/mode-words.ts';
import { WithCode } from '#ui/text/with-code.tsx';
import { useRunningTime } from '#ui/time/use-running-time.ts';
import { timeWords } from './time-words.ts';

export function ExamTerms({ kata, offer }: { kata: Kata | null; offer: ExamOffer }) {
  const wordsOf = useDateWords();
  const { time, why, isCut } = timeWords(offer, useRunningTime(offer.readMs));
  return (
    <>
      <div className="grid grid-cols-2 gap-x-6 text-13 text-ink-2">
        <p>
          <b className="block text-20 text-ink">{counted(offer.points, 'point')} </b>
          {kata
            ? earningRule(offer.byStages, hasGoals(kata))
            : 'You’ll see the kata, and how it earns points, when you start.'}{' '}
          {kata?.prose === 'argument' && 'The points need no argument.'}
        </p>
        <p>
          <b className={`block text-20 ${isCut ? 'text-ochre' : 'text-ink'}`}>{time} </b>
          {why} {offer.closes && `The exam closes ${bothTimes(wordsOf(offer.closes))}.`}
        </p>
      </div>
      {offer.kind === 'resit' && (
        <p className="note note-ochre mt-4">The resit’s grade replaces your earlier one, even if it is lower.</p>
      )}
      <ul aria-label="Rules" className="mt-4 grid gap-2 border-y border-line py-4 text-ink-2">
        <Rule lead="One attempt.">
          You can’t pause or restart it. Submit as often as you like: your best verdict earns the points. Your last
          saved version is submitted when time is up.
        </Rule>
        <Rule lead="One browser.">
          Your work is saved as you type, and survives a reload. Another browser needs an instructor to admit it.
        </Rule>
        <Rule lead="Everything else closes.">Your earlier work and the rest of the site return afterwards.</Rule>
        {offer.mode === 'from-memory' ? (
          <Rule lead="From memory.">
            You get the contract’s types, but no task or hints. {kata && <WithCode>{memoryTask(kata)}</WithCode>}
          </Rule>
        ) : (
          <Rule lead={offer.hintsOff ? 'No hints.' : 'Hints are on.'}>
            You get the task, the contract and a fresh file.
          </Rule>
        )}
        <Rule lead="No pasting from outside.">You can paste only text that you copied within the attempt.</Rule>
      </ul>
    </>
  );
}

const Rule = ({ lead, children }: { lead: string; children: ReactNode }) => (
  <li>
    <b className="text-ink">{lead}</b> {children}
  </li>
);
