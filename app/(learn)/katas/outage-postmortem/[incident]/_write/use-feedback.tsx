'use client';
/** Feedback in practice: a button under each answer, the key's reply, and a warning before the first. */
import { useState, type ReactNode } from 'react';
import { leastWordsPerAnswer } from '#content/katas/outage-postmortem/findings.ts';
import { questions } from '#content/katas/outage-postmortem/questions.ts';
import { isAnswered, type Analysis } from '#content/katas/outage-postmortem/structure.ts';
import { checkAnswer } from '#server/work/writing/actions.ts';
import { Button } from '#ui/controls/button.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { KeyReply } from '#ui/prose/key-reply.tsx';
import type { AnalysisDeskProps } from './analysis-desk-props.ts';
import { isJudgedByKey, keyWarning, risksPoints } from './key-words.ts';

const unreachable = { kind: 'refused', message: 'Couldn’t reach the server. Try again.' } as const;

const replyId = (index: number): string => `feedback-${index + 1}`;

export function useFeedback(page: AnalysisDeskProps, analysis: Analysis) {
  const { attempt, feedback, sawKey } = page;
  const [keys, setKeys] = useState(questions.map((_, index) => feedback.shown[index] ?? null));
  /** The question for which the warning is open. */
  const [warning, setWarning] = useState<number | null>(null);
  const [refusal, setRefusal] = useState<{ index: number; message: string } | null>(null);
  const isOffered = attempt?.mode === 'practice' && feedback.kind === 'open';
  const keyIsNew =
    (isOffered || isJudgedByKey(page)) && (!sawKey || risksPoints(page)) && keys.every((key) => key === null);

  const check = async (index: number) => {
    setWarning(null);
    setRefusal(null);
    const answer = await checkAnswer({ attempt: attempt?.id, question: index, analysis }).catch(() => unreachable);
    if (answer.kind === 'refused') return setRefusal({ index, message: answer.message });
    // The reply replaces the button, which would take the focus with it.
    const reply = document.getElementById(replyId(index));
    if (reply?.contains(document.activeElement)) reply.focus();
    setKeys((before) => before.with(index, answer.key));
  };

  const below = (index: number): ReactNode => {
    const question = questions[index]!;
    const key = keys[index];
    const ready = isAnswered(question, analysis.claims, analysis.answers[index]!);
    return (
      <div id={replyId(index)} tabIndex={-1} aria-live="polite" className="outline-none">
        {key ? (
          <KeyReply question={question} claims={analysis.claims} questionKey={key} />
        ) : (
          <p className="mt-2 flex flex-wrap items-center gap-x-3 gap-y-1 text-12 text-ink-3">
            <Button disabled={!ready} onClick={() => (keyIsNew ? setWarning(index) : void check(index))}>
              Check answer {index + 1}
            </Button>
            {!ready && `It needs a claim and ${leastWordsPerAnswer} words.`}
          </p>
        )}
        {refusal?.index === index && <RefusalNote message={refusal.message} className="mt-2" />}
      </div>
    );
  };

  const dialog = warning !== null && (
    <Dialog title="Show the model answer?" onClose={() => setWarning(null)} className="w-[32rem]">
      <p className="mt-2 text-ink-2">{keyWarning(page)}</p>
      <p className="mt-4 flex flex-wrap gap-2">
        <Button look="primary" onClick={() => void check(warning)}>
          Show it
        </Button>
        <Button data-first-focus onClick={() => setWarning(null)}>
          Not yet
        </Button>
      </p>
    </Dialog>
  );
  return { below: isOffered ? below : undefined, dialog, keyIsNew };
}
