/** The panel's text and buttons for each next step. */
import type { ReactNode } from 'react';
import { examAddress } from '#app/(learn)/_course/exam-address.ts';
import { ExamLine } from '#app/(learn)/_course/exam-line.tsx';
import { findKata, firstKata } from '#content/catalogue.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { wayInto } from '#content/standing/next-best-step.ts';
import type { NextBestStep } from '#content/standing/standing.ts';
import type { SubmissionItem } from '#content/standing/work.ts';
import type { Violation } from '#contract/verdict/verdict.ts';
import type { ButtonLook } from '#ui/controls/button.tsx';
import { WithCode } from '#ui/text/with-code.tsx';
import { Moment } from '#ui/time/moment.tsx';
import type { NextStep } from './next-step.ts';

interface Act {
  href: string;
  word: string;
  look: ButtonLook['look'];
}

export interface NextWords {
  title: string;
  text: ReactNode;
  /** The filled button comes first. */
  acts: readonly Act[];
}

export function nextWords(next: NextStep, violation: Violation | null): NextWords {
  switch (next.kind) {
    case 'exam': {
      const { stake, exam } = next;
      return {
        title: `Now: ${findKata(stake.kata)!.title}`,
        text: (
          <>
            <ExamLine stake={stake} exam={exam} /> You’ll see the rules before the clock starts.
          </>
        ),
        acts: [{ href: examAddress(stake.kata, stake.cohortId), word: 'Go to the exam', look: 'primary' }],
      };
    }
    case 'running': {
      const { kata, attempt } = next;
      return {
        title: `Now: ${kata.title}`,
        text: (
          <>
            Attempt {attempt.number} is open and the clock is running
            {attempt.deadlineAt && (
              <>
                {' '}
                until <Moment ms={attempt.deadlineAt.getTime()} />
              </>
            )}
            .
          </>
        ),
        acts: [{ href: `/katas/${kata.slug}`, word: 'Continue', look: 'primary' }],
      };
    }
    case 'await':
      return {
        title: `Next: ${next.kata.title}`,
        text: 'Your submission is being judged. You can follow its progress.',
        acts: [{ href: `/submissions/${next.submission.id}`, word: 'View progress', look: 'primary' }],
      };
    case 'complete': {
      const { step, record } = next;
      const act =
        record === null
          ? { href: step.href, word: step.act }
          : { href: `/records/${record}`, word: 'View your record' };
      return { title: step.title, text: step.text, acts: [{ ...act, look: 'primary' }] };
    }
    case 'advance':
      return advance(next, violation);
  }
}

function advance({ step, kata, first, mend }: NextStep & { kind: 'advance' }, violation: Violation | null): NextWords {
  return {
    title: titleOf({ step, first }),
    text: (mend && mendText(mend, violation)) ?? (first && kata ? kata.summary : step.text),
    acts: [
      { href: step.href, word: step.act, look: 'primary' },
      ...(!first && kata && kata.languages.length > 0 && step.kind === 'begin' ? [otherWay(kata, step)] : []),
      ...(mend
        ? [
            {
              href: `/submissions/${mend.id}`,
              word: violation ? 'Step through the counterexample' : 'View verdict',
              look: 'ghost' as const,
            },
          ]
        : []),
    ],
  };
}

/** The clock if the step offers practice, and practice otherwise. */
function otherWay(kata: Kata, step: NextBestStep): Act {
  const [practice, timed] = [wayInto(kata, 'practice'), wayInto(kata, 'timed')];
  return step.href === practice.href
    ? { href: timed.href, word: timed.act, look: 'plain' }
    : { href: practice.href, word: 'Practise untimed', look: 'plain' };
}

function titleOf({ step, first }: Pick<NextStep & { kind: 'advance' }, 'step' | 'first'>): string {
  if (first && step.kata === firstKata.slug) return firstKata.invitation ?? `Start with ${firstKata.title}`;
  return step.kata === null ? step.title : `Next: ${step.title}`;
}

function mendText({ outcome, unfinished, headway, headline }: SubmissionItem, violation: Violation | null): ReactNode {
  if (unfinished)
    return (
      <>
        {unfinished === 'right-so-far' && 'What you have written breaks no rule. '}
        <WithCode>{headline ?? ''}</WithCode>
      </>
    );
  if (violation && headline)
    return (
      <>
        {headway && `${headway}. `}Your last verdict: <WithCode>{headline}</WithCode>.
      </>
    );
  switch (outcome) {
    case 'crashed':
      return 'Your last submission hit a runtime error. The verdict shows the message and the line.';
    case 'exhausted':
      return 'Your last submission exceeded a resource limit. The verdict shows which one.';
    case 'rejected':
      return 'Your last submission couldn’t be judged. The verdict explains why.';
    case 'internal-error':
      return 'The judge hit an internal error on your last submission. If it passes when it’s judged again, it counts from when you submitted.';
    case 'failed':
      return 'Your last submission broke a rule. The verdict shows which one.';
    case 'passed':
    case 'queued':
    case 'running':
      return null;
  }
}
