'use client';
/** An assignment's other dates and resits. It loads them when it opens, so that its page carries no list of learners. */
import { useCallback, useEffect, useId, useRef, useState } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import type { AssignmentKey } from '#contract/teaching/assignment-key.ts';
import type { Refused } from '#server/refusal.ts';
import { loadWindows } from '#server/summaries/other-window/actions.ts';
import type { Windows } from '#server/summaries/other-window/select-windows.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';
import { Button } from '#ui/controls/button.tsx';
import { Modal } from '#ui/controls/modal.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { answered } from '../_adjust/answered.ts';
import { HolderList } from './holder-list.tsx';
import { datesWords, holdersOf } from './holders.ts';
import { WindowForm } from './window-form.tsx';

interface WindowDialogProps extends AssignmentKey {
  /** The only learner. Without one, the instructor picks a section or a learner in the dialog. */
  account?: string;
  onClose: () => void;
}

export function WindowDialog({ cohort, assignment, account, onClose }: WindowDialogProps) {
  const id = useId();
  const { refreshNow } = useRefresh();
  const [answer, setAnswer] = useState<Windows | Refused | null>(null);
  const [chosen, setChosen] = useState(account);
  const [told, setTold] = useState('');
  const closeButton = useRef<HTMLButtonElement>(null);
  const reload = useCallback(
    async () => setAnswer(await answered(loadWindows({ cohort, assignment }))),
    [cohort, assignment],
  );
  useEffect(() => void reload(), [reload]);
  useEffect(() => {
    if (account && told) closeButton.current?.focus();
  }, [account, told]);

  const windows = answer?.kind === 'found' ? answer : null;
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
  return (
    <Modal
      label={{ id }}
      onClose={onClose}
      className="mt-[8dvh] max-h-none w-[34rem] text-left text-14 whitespace-normal"
    >
      <div className="max-h-[88dvh] overflow-y-auto p-5">
        <h2 id={id} className="wrap-anywhere">
          {holder ? `${holder.next > 1 ? 'A resit' : 'Other dates'} for ` : 'Other dates'}
          <bdi>{holder?.name}</bdi>
        </h2>
        <p className="mt-1 text-13 wrap-anywhere text-ink-2">
          {answer === null && 'Loading…'}
          {windows && (
            <>
              <bdi>{visibleText(windows.title)}</bdi>. Usual dates: {datesWords(windows.usual, windows)}.
            </>
          )}
        </p>
        {answer?.kind === 'refused' && <RefusalNote message={answer.message} className="mt-3" />}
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
          {answer?.kind === 'refused' && <Button onClick={() => void reload()}>Try again</Button>}
          {!holder && (
            <Button ref={closeButton} onClick={onClose}>
              Close
            </Button>
          )}
          <p role="status" className="text-13 font-medium">
            {windows && account && chosen && !holder ? 'This learner is no longer in the cohort.' : told}
          </p>
        </div>
      </div>
    </Modal>
  );
}
