'use client';
/** Loads what the learners have when the dialog opens, and again after each change. */
import { useCallback } from 'react';
import { loadChoices } from '#server/summaries/adjustment/actions.ts';
import { Button } from '#ui/controls/button.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { useLoaded } from '../_forms/use-loaded.ts';
import { AdjustForm, type AdjustFormProps } from './adjust-form.tsx';
import { Batches } from './batches.tsx';

export function AdjustDialog(props: Omit<AdjustFormProps, 'choices' | 'assignment' | 'reload'>) {
  const { cohort, account, typed, onClose } = props;
  const load = useCallback(() => loadChoices({ cohort, account }), [cohort, account]);
  const { found: choices, refusal, reload } = useLoaded(load);

  // Older figures are better than no form, and the server refuses to act on them.
  if (choices && choices.learners.length > 0) {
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
      {refusal ? (
        <RefusalNote message={refusal} className="mt-3" />
      ) : (
        <p role="status" className="mt-3 text-ink-2">
          {choices === null ? 'Loading grades…' : 'There is nobody here whose grades you can adjust.'}
        </p>
      )}
      <p className="mt-4 flex gap-2">
        {refusal && <Button onClick={() => void reload()}>Try again</Button>}
        <Button onClick={onClose}>Close</Button>
      </p>
    </>
  );
}
