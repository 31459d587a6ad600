'use client';
/** Shows an exam's workbench for as long as the exam belongs to this browser. */
import { useEffect, useState, type ReactNode } from 'react';
import { showSitting } from '../browser/earlier-pages.ts';
import { buttonClass } from '../controls/button.tsx';
import { StatePage } from '../shell/state-page.tsx';
import { InExam } from './in-exam.ts';
import { keepReporting } from './keep-reporting.ts';
import { useCopiedTexts } from './use-copied-texts.ts';

interface ExamSeatProps {
  /** Null outside an exam. A trial belongs to no browser, and closes no other page. */
  exam: { attempt: string; trial: boolean } | null;
  children: ReactNode;
}

const losses = {
  moved: {
    heading: 'Your exam has moved to another browser',
    text: 'An instructor admitted another browser, so this one is signed out. Continue there, with your saved work. If you didn’t ask for this, raise your hand.',
  },
  'signed-out': {
    heading: 'This browser is signed out',
    text: 'Your work is kept. If your exam is still running, sign in again and raise your hand, so that an instructor can admit you.',
  },
};

export function ExamSeat({ exam, children }: ExamSeatProps) {
  const copied = useCopiedTexts(exam?.attempt ?? null);
  const [loss, setLoss] = useState<keyof typeof losses | null>(null);
  const sitting = exam && !exam.trial && loss === null ? exam.attempt : null;
  useEffect(() => (sitting === null ? undefined : showSitting()), [sitting]);
  useEffect(() => {
    if (sitting === null) return;
    return keepReporting('writing', (presence) => {
      if (presence?.kind === 'moved' || presence?.kind === 'signed-out') setLoss(presence.kind);
      // The learner signed in again from another tab, which began a new session.
      else if (presence?.kind === 'waiting') location.replace('/exam');
    });
  }, [sitting]);
  if (loss === null) return <InExam value={copied}>{children}</InExam>;
  return (
    <StatePage>
      <div role="alert">
        <h1 className="text-20 tracking-normal">{losses[loss].heading}</h1>
        <p className="mt-2 mb-4 text-ink-2">{losses[loss].text}</p>
      </div>
      <a href="/exam" className={buttonClass()}>
        Sign in again
      </a>
    </StatePage>
  );
}
