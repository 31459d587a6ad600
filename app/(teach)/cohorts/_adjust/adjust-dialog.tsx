'use client';
/** Loads what the learners have when the dialog opens, and again after each change. */
import { useCallback, useEffect, useState } from 'react';
import type { Refused } from '#server/refusal.ts';
import { loadChoices } from '#server/summaries/adjustment/actions.ts';
import type { Choices } from '#server/summaries/adjustment/select-choices.ts';
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { AdjustForm, type AdjustFormProps } from './adjust-form.tsx';
import { answered } from './answered.ts';
import { Batches } from './batches.tsx';

export function AdjustDialog(props: Omit<AdjustFormProps, 'choices' | 'assignment' | 'reload'>) {
  const { cohort, account, typed, onClose } = props;
  const [choices, setChoices] = useState<Choices | Refused | null>(null);
  const reload = useCallback(async () => {
    const answer = await answered(loadChoices({ cohort, account }));
    // Older figures are better than no form, and the server refuses to act on them.
    setChoices((before) => (answer.kind === 'refused' && before?.kind === 'found' ? before : answer));
  }, [cohort, account]);
  useEffect(() => void reload(), [reload]);

  if (choices?.kind === 'found' && choices.learners.length > 0) {
    const assignment = choices.assignments.find(
      ({ id }) => id === typed.assignment || choices.assignments.length === 1,
    );
    return (
      <>
        <AdjustForm {...props} choices={choices} assignment={assignment} reload={reload} />
        {assignment && <Batches cohort={cohort} assignment={assignment} today={choices.today} reload={reload} />}
      </>
    );
  }
  return (
    <>
      {choices?.kind === 'refused' ? (
        <RefusalNote message={choices.message} className="mt-3" />
      ) : (
        <p role="status" className="mt-3 text-ink-2">
          {choices === null ? 'Loading grades…' : 'There is nobody here whose grades you can adjust.'}
        </p>
      )}
      <p className="mt-4 flex gap-2">
        {choices?.kind === 'refused' && <Button onClick={() => void reload()}>Try again</Button>}
        <Button onClick={onClose}>Close</Button>
      </p>
    </>
  );
}
