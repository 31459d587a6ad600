'use client';
/** An assignment's other dates and resits. It loads them when it opens, so that its page carries no list of learners. */
import { useCallback, useEffect, useRef, useState } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { AssignmentKey } from '#contract/teaching/assignment-key.ts';
import { loadWindows } from '#server/summaries/other-window/actions.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';
import { Button } from '#ui/controls/button.tsx';
import { Dialog } from '#ui/controls/dialog.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { useLoaded } from '../_forms/use-loaded.ts';
import { HolderList } from './holder-list.tsx';
import { datesWords, holdersOf } from './holders.ts';
import { WindowForm } from './window-form.tsx';

interface WindowDialogProps extends AssignmentKey {
  /** The only learner. Without one, the instructor picks a section or a learner in the dialog. */
  account?: string;
  onClose: () => void;
}

export function WindowDialog({ cohort, assignment, account, onClose }: WindowDialogProps) {
  const { refreshNow } = useRefresh();
  const load = useCallback(() => loadWindows({ cohort, assignment }), [cohort, assignment]);
  const { found, refusal, reload } = useLoaded(load);
  const [chosen, setChosen] = useState(account);
  const [told, setTold] = useState('');
  const closeButton = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (account && told) closeButton.current?.focus();
  }, [account, told]);

  const windows = refusal ? null : found;
  const holders = windows ? holdersOf(windows) : [];
  const holder = holders.find(({ key }) => key === chosen);
  const choose = (key?: string) => {
    setChosen(key);
    setTold('');
  };
  const cancel = account === undefined ? () => choose() : onClose;
  const finish = (message: string, moved = '') => {
    // Even one learner's dialog stays open, if it must say that points have risen.
    if (account !== undefined && moved === '') onClose();
    setChosen(undefined);
    setTold(`${message} ${moved}`);
    refreshNow();
  };
  const title = holder && (
    <>
      {holder.next > 1 ? 'A resit' : 'Other dates'} for <bdi>{holder.name}</bdi>
    </>
  );
  return (
    <Dialog hanging title={title ?? 'Other dates'} onClose={onClose} className="w-[34rem] text-14">
      <p className="mt-1 text-13 wrap-anywhere text-ink-2">
        {!found && !refusal && 'Loading…'}
        {windows && (
          <>
            <bdi>{visibleText(windows.title)}</bdi>. Usual dates: {datesWords(windows.usual, windows)}.
          </>
        )}
      </p>
      <RefusalNote message={refusal} className="mt-3" />
      {windows && holder && (
        <WindowForm
          of={{ cohort, assignment }}
          windows={windows}
          holder={holder}
          reload={reload}
          onDone={finish}
          onCancel={cancel}
        />
      )}
      {windows && !holder && !account && <HolderList holders={holders} windows={windows} onChoose={choose} />}
      <div className={`flex items-center gap-3 ${holder ? '' : 'mt-4'}`}>
        {refusal && <Button onClick={() => void reload()}>Try again</Button>}
        {!holder && (
          <Button ref={closeButton} onClick={onClose}>
            Close
          </Button>
        )}
        <p role="status" className="text-13 font-medium">
          {windows && account && chosen && !holder ? 'This learner is no longer in the cohort.' : told}
        </p>
      </div>
    </Dialog>
  );
}
