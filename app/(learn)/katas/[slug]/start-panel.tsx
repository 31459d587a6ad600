'use client';
/** In the editor's place while no attempt is open: how the last one ended, the standard's next step, and the ways to begin again. */
import Link from 'next/link';
import { useActionState, useEffect, useRef, useState } from 'react';
import type { Kata } from '../../../../content/kata.ts';
import { requiredKatas } from '../../../../content/standing/required-katas.ts';
import type { Mode } from '../../../../contract/attempt.ts';
import { languageRecords } from '../../../../contract/languages.ts';
import type { AttemptRow } from '../../../_server/attempt/history.ts';
import { RefusalText } from '../../../_ui/attempt/refusal-text.tsx';
import { clockText } from '../../../_ui/attempt/countdown.ts';
import { LeftList } from '../../../_ui/draft/left-list.tsx';
import { attemptName, extraText, modeNames } from '../../../_ui/attempt/mode-words.ts';
import { ModesList } from '../../../_ui/attempt/modes-list.tsx';
import type { Asked } from './asked.ts';
import { useLeftBehind, type CompareCopy } from '../../../_ui/draft/use-left-behind.ts';
import { AskForm } from '../../../_ui/attempt/start-form.tsx';
import { NextStepNote } from '../../../_ui/standing/next-step-note.tsx';
import { endSentence, passedSentence, personalBestMs } from './result.ts';
import type { Onward } from './select-onward.ts';
import type { AttemptInHand } from './use-attempt.ts';

interface StartPanelProps {
  account: string;
  kata: Kata;
  attempts: readonly AttemptRow[];
  onward: Onward | null;
  attempt: AttemptInHand;
  /** The mode and the language that a link asked for. */
  asked: Asked;
  /** Goes on with an attempt whose time is over. */
  onOvertime: (() => void) | null;
  compareCopy: CompareCopy;
  /** What this learner has beyond the kata's limit, in advance. */
  extraMinutes: number;
  /** What a start is posted to while the page is not awake. */
  postStart: PostStart;
}

export type PostStart = (before: string | null, data: FormData) => Promise<string | null>;

export function StartPanel({
  account,
  kata,
  attempts,
  onward,
  attempt,
  asked,
  onOvertime,
  extraMinutes,
  ...actions
}: StartPanelProps) {
  const [refused, post] = useActionState(actions.postStart, null);
  const refusal = attempt.refusal ?? refused;
  const [last] = attempts;
  const bestMs = personalBestMs(attempts);
  const over = attempts.map(({ id }) => ({ id, takesWork: id === attempt.sitting?.id }));
  const behind = useLeftBehind(account, over, actions.compareCopy);
  /** Null once it is there. */
  const editor = useRef<Promise<void> | null>(null);
  /** Pressed, while the editor is on its way. */
  const [waiting, setWaiting] = useState<Mode | null>(null);
  useEffect(() => {
    // On its way while somebody reads.
    const arrived = () => void (editor.current = null);
    editor.current = import('../../../_ui/editor/mount-editor.ts').then(arrived, arrived);
  }, []);
  const start = async (mode: Mode) => {
    if (waiting !== null) return;
    // The clock starts once there is something to write in.
    if (editor.current !== null) {
      setWaiting(mode);
      await editor.current;
      setWaiting(null);
    }
    await attempt.start(mode, behind.carry);
  };
  // A link that asked for a mode has chosen the next step already.
  const step = asked.mode === null ? onward?.step : null;
  const leadsOn = Boolean(step && last?.passed && onward?.solutions);
  const starting = attempt.starting ?? waiting;
  return (
    <section className="pane h-full" aria-label="Start" id="editor">
      <div className="pane-head">
        <h2>Start an attempt</h2>
      </div>
      <div className="pane-body">
        <div className="mx-auto max-w-[44rem] wide:pt-6">
          {last && (
            <div className="note mb-4 flex-wrap" data-last={last.state.kind === 'ended' ? last.state.end : 'open'}>
              <span className="grow">
                <b>{attemptName(last)}.</b> {endSentence(last)} {passedSentence(last, attempts)} {onward?.shortfall}{' '}
                {onward?.solutions && (
                  <Link href={`/katas/${kata.slug}/passed#solutions`} prefetch={false}>
                    See other solutions
                  </Link>
                )}
              </span>
              {onOvertime && (
                <AskForm fields={{ start: 'overtime' }} onAsk={onOvertime}>
                  Continue in overtime
                </AskForm>
              )}
            </div>
          )}
          {step && <NextStepNote step={step} primary={leadsOn} className="mb-4 border-b border-line pb-4" />}
          <p className="text-13 text-ink-2">
            {kata.title} has a time limit of {kata.limitMinutes} minutes{extraText(extraMinutes)}.
            {bestMs !== null && ` Your best time is ${clockText(bestMs)}.`} The clock runs on the server. Your work is
            saved as you type and submitted when time is up, even if you close the browser.
            {asked.language && ` The editor opens in ${languageRecords[asked.language].name}.`}
          </p>
          {refusal && (
            <p className="note note-ochre mt-3" role="alert">
              <RefusalText message={refusal} />
            </p>
          )}
          <LeftList behind={behind} attempts={attempts} />
          <ModesList
            required={requiredKatas.includes(kata.slug)}
            limitMinutes={kata.limitMinutes + extraMinutes}
            starting={starting}
            onStart={(mode) => void start(mode)}
            post={{ action: post, fields: { kata: kata.slug, ...(asked.language && { language: asked.language }) } }}
            primary={!leadsOn}
            asked={asked.mode}
          />
          <p className={waiting ? 'mt-3 text-13 text-ink-2' : 'sr-only'} role="status">
            {starting && `Starting your attempt (${modeNames[starting].toLowerCase()}).`}
            {waiting && ' The clock won’t start while the editor is loading.'}
          </p>
        </div>
      </div>
    </section>
  );
}
