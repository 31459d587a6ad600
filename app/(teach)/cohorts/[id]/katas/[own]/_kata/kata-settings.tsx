'use client';
/** Whether learners see an own kata's solutions, and how to take it out of use. */
import { useOptimistic } from 'react';
import { Tick } from '#app/(teach)/cohorts/_forms/tick.tsx';
import { useSending } from '#app/(teach)/cohorts/_forms/use-sending.tsx';
import type { KataUse } from '#domain/work/own-kata/use.ts';
import { deleteKataByForm, showKataSolutions, withdrawKataByForm } from '#server/cohorts/kata/actions.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';
import { AskFirst } from '#ui/controls/ask-first.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';

interface KataSettingsProps extends KataUse {
  named: { cohort: string; kata: string };
  /** Whether it has a version. */
  isFit: boolean;
  withdrawn: boolean;
  showsSolutions: boolean;
  editable: boolean;
}

export function KataSettings({ named, isFit, withdrawn, showsSolutions, isSet, hasWork, editable }: KataSettingsProps) {
  const { refreshNow } = useRefresh();
  const { send, refusal } = useSending();
  const [ticked, setTicked] = useOptimistic(showsSolutions);
  const tick = (shown: boolean) =>
    send(() => {
      setTicked(shown);
      return showKataSolutions({ ...named, shown });
    }, refreshNow);
  return (
    <section className="mt-8 grid gap-4">
      {isFit && (
        <>
          <h2 className="side-head">Settings</h2>
          <fieldset disabled={!editable} className="min-w-0">
            <Tick checked={ticked} onChange={tick}>
              Let learners see its solutions after a pass
            </Tick>
          </fieldset>
          <RefusalNote message={refusal} className="" />
        </>
      )}
      {editable && (
        <div className="flex flex-wrap gap-2">
          {isFit && <Withdrawal named={named} withdrawn={withdrawn} isSet={isSet} />}
          {!isSet && !hasWork && (
            <AskFirst
              label="Delete"
              quiet
              question="Delete this kata?"
              yes="Delete kata"
              action={deleteKataByForm}
              fields={named}
            >
              <p>All its versions go, and so do its removed assignments. You can’t undo this.</p>
            </AskFirst>
          )}
        </div>
      )}
    </section>
  );
}

/** One element for both directions, so that the focus stays on its button. */
function Withdrawal({ named, withdrawn, isSet }: Pick<KataSettingsProps, 'named' | 'withdrawn' | 'isSet'>) {
  const verb = withdrawn ? 'Restore' : 'Withdraw';
  return (
    <AskFirst
      label={verb}
      question={`${verb} this kata?`}
      yes={`${verb} kata`}
      action={withdrawKataByForm}
      fields={{ ...named, withdrawn: withdrawn ? 'no' : 'yes' }}
    >
      <p>
        {withdrawn
          ? 'It takes new attempts again, and you can set it.'
          : 'It takes no new attempts or assignments, and a copy of the course leaves it out. Running attempts go on, and all work and points stay.'}
      </p>
      {!withdrawn && isSet && (
        <p className="text-ochre">
          The course still sets it. Its assignments keep counting, but learners can’t start them, even an exam. Remove
          them if they shouldn’t count.
        </p>
      )}
    </AskFirst>
  );
}
