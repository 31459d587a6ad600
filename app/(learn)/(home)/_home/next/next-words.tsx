/** The panel's text and button for each next step. */
import type { ReactNode } from 'react';
import { ExamLine } from '#app/(learn)/_course/exam-line.tsx';
import type { SubmissionItem } from '#content/standing/work.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { setApart } from '#contract/text/direction.ts';
import type { Violation } from '#contract/verdict/verdict.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { WithCode } from '#ui/text/with-code.tsx';
import { Moment } from '#ui/time/moment.tsx';
import type { NextStep } from '../state/next-step.ts';

export interface NextWords {
  title: string;
  text: ReactNode;
  act: string;
  href: string;
}

export interface NextFacts {
  next: NextStep;
  /** Both are about the submission that needs fixing. */
  violation: Violation | null;
  stepTitle: string | null;
}

export function nextWords(facts: NextFacts): NextWords {
  const { next } = facts;
  switch (next.kind) {
    case 'exam': {
      const { grade } = next;
      return {
        title: `Now: ${visibleText(grade.title)}`,
        text: (
          <>
            <ExamLine grade={{ ...grade, label: null }} /> You’ll see the rules before the clock starts.
          </>
        ),
        act: 'Go to the exam',
        href: '/exam',
      };
    }
    case 'running': {
      const { kata, attempt } = next;
      return {
        title: `Now: ${setApart(kata.title)}`,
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
        act: 'Continue',
        href: `/katas/${kata.slug}`,
      };
    }
    case 'await':
      return {
        title: `Next: ${setApart(next.kata.title)}`,
        text: 'Your submission is being judged. You can follow its progress.',
        act: 'View submission',
        href: `/submissions/${next.submission.id}`,
      };
    case 'advance': {
      const { step, mend } = next;
      return { ...step, title: titleOf(next), text: (mend && mendText(mend, facts)) ?? step.text };
    }
  }
}

/** A new learner starts with it, unless their cohort has another one due first. */
const firstKata = publicKatas.all[0]!;

function titleOf({ step, first }: Pick<NextStep & { kind: 'advance' }, 'step' | 'first'>): string {
  if (first && step.kata === firstKata.slug) return `Start with ${firstKata.title}`;
  return step.kata === null ? step.title : `Next: ${step.title}`;
}

function mendText(mend: SubmissionItem, { violation, stepTitle }: NextFacts): ReactNode {
  const { outcome, unfinished, headway, headline, steps } = mend;
  if (steps && !violation)
    return (
      <>
        {steps.passed > 0 ? `${headway}. Go on` : 'Begin'} with step {steps.passed + 1}
        {stepTitle && <WithCode>{`: ${stepTitle}`}</WithCode>}.
      </>
    );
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
      return 'The judge hit an internal error on your last submission. If it passes when it’s judged again, the pass dates from when you submitted.';
    case 'failed':
      return 'Your last submission broke a rule. The verdict shows which one.';
    case 'passed':
    case 'queued':
    case 'running':
      return null;
  }
}
