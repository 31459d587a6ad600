'use client';
/** An exam's other windows and resits. It loads them when it opens, so that its page carries no list of learners. */
import { useCallback, useEffect, useId, useState } from 'react';
import type { ExamKey } from '#contract/teaching/exam-window.ts';
import type { Refused } from '#server/refusal.ts';
import { loadWindows } from '#server/summaries/exam-window/actions.ts';
import type { Windows } from '#server/summaries/exam-window/select-windows.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';
import { Button } from '#ui/controls/button.tsx';
import { Modal } from '#ui/controls/modal.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { answered } from '../_adjust/answered.ts';
import { HolderList } from './holder-list.tsx';
import { holdersOf, spanWords } from './holders.ts';
import { WindowForm } from './window-form.tsx';

interface WindowDialogProps extends ExamKey {
  /** The only learner. Without one, the instructor picks a section or a learner in the dialog. */
  account?: string;
  onClose: () => void;
}

export function WindowDialog({ cohort, kata, account, onClose }: WindowDialogProps) {
  const id = useId();
  const { refreshNow } = useRefresh();
  const [answer, setAnswer] = useState<Windows | Refused | null>(null);
  const [chosen, setChosen] = useState(account);
  const [told, setTold] = useState('');
  const reload = useCallback(async () => setAnswer(await answered(loadWindows({ cohort, kata }))), [cohort, kata]);
  useEffect(() => void reload(), [reload]);

  const windows = answer?.kind === 'found' ? answer : null;
  const holders = windows ? holdersOf(windows) : [];
  const holder = holders.find(({ key }) => key === chosen);
  const choose = (key?: string) => {
    setChosen(key);
    setTold('');
  };
  const leave = account === undefined ? () => choose() : onClose;
  const finish = (message: string) => {
    leave();
    setTold(message);
    refreshNow();
  };
  return (
    <Modal label={{ id }} onClose={onClose} className="mt-[8dvh] max-h-none w-[34rem]">
      <div className="max-h-[88dvh] overflow-y-auto p-5">
        <h2 id={id} className="wrap-anywhere">
          {holder ? `${holder.next > 1 ? 'A resit' : 'Another window'} for ` : 'Other windows'}
          <bdi>{holder?.name}</bdi>
        </h2>
        <p className="mt-1 text-13 text-ink-2">
          {answer === null && 'Loading…'}
          {windows && `${windows.title}. The usual window is ${spanWords(windows.usual, windows.today)}.`}
        </p>
        {answer?.kind === 'refused' && <RefusalNote message={answer.message} className="mt-3" />}
        {windows && holder && (
          <WindowForm
            exam={{ cohort, kata }}
            windows={windows}
            holder={holder}
            reload={reload}
            onDone={finish}
            onCancel={leave}
          />
        )}
        {windows && !holder && <HolderList holders={holders} today={windows.today} onChoose={choose} />}
        <div className={`flex items-center gap-3 ${holder ? '' : 'mt-4'}`}>
          {answer?.kind === 'refused' && <Button onClick={() => void reload()}>Try again</Button>}
          {!holder && <Button onClick={onClose}>Close</Button>}
          <p role="status" className="text-13 font-medium">
            {told}
          </p>
        </div>
      </div>
    </Modal>
  );
}
