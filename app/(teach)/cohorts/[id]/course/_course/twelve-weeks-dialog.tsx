'use client';
/** Replaces the standard course with the twelve-week one. */
import type { SubmitEvent } from 'react';
import { FirstDay, twelveWeeksHint, twelveWeeksWords } from '#app/(teach)/cohorts/_forms/first-day.tsx';
import { saveTwelveWeeks } from '#server/cohorts/assignment/actions.ts';
import { Button } from '#ui/controls/button.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { useSaving } from './use-saving.ts';

interface TwelveWeeksDialogProps {
  cohort: string;
  onClose: (outcome?: { message: string }) => void;
}

export function TwelveWeeksDialog({ cohort, onClose }: TwelveWeeksDialogProps) {
  const { save, pending, refusal, previewDialog } = useSaving(onClose);
  const submit = (event: SubmitEvent<HTMLFormElement>) => {
    event.preventDefault();
    save(saveTwelveWeeks, { cohort, firstDay: new FormData(event.currentTarget).get('firstDay') as string });
  };
  return (
    <>
      <Dialog hanging title="The twelve-week course" onClose={() => onClose()} className="w-[30rem]">
        <form onSubmit={submit} className="mt-2 grid gap-3">
          <p className="text-ink-2">{twelveWeeksWords}</p>
          <FirstDay hintFor={twelveWeeksHint} />
          <RefusalNote message={refusal} className="" />
          <p className="flex items-center gap-2">
            <Button type="submit" look="primary" aria-disabled={pending}>
              {pending ? 'Saving' : 'Set the course'}
            </Button>
            <Button onClick={() => onClose()}>Cancel</Button>
          </p>
        </form>
      </Dialog>
      {previewDialog}
    </>
  );
}
