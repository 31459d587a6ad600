'use client';
/** Replaces the editor while no attempt is open: how the last one ended, the next step, and the modes to start in. */
import { useEffect, useRef, useState } from 'react';
import type { Kata } from '../../../../content/kata.ts';
import { requiredKatas } from '../../../../content/standing/required-katas.ts';
import type { Mode } from '../../../../contract/attempt.ts';
import { languageRecords } from '../../../../contract/languages.ts';
import { clockText } from '../../../_ui/attempt/countdown.ts';
import { attemptName, extraText, modeNames } from '../../../_ui/attempt/mode-words.ts';
import { ModesList } from '../../../_ui/attempt/modes-list.tsx';
import { AskForm } from '../../../_ui/attempt/start-form.tsx';
import type { AttemptControls } from '../../../_ui/attempt/use-attempt.ts';
import { clockTerms, StartSheet, useStart } from '../../../_ui/desk/start-sheet.tsx';
import { fetchAhead } from '../../../_ui/editor/fetch-ahead.ts';
import { loadEditor } from '../../../_ui/editor/load-editor.ts';
import { Link } from '../../../_ui/link.tsx';
import { NextStepNote } from '../../../_ui/standing/next-step-note.tsx';
import { endSentence, passedSentence, personalBestMs } from './result.ts';
import type { WorkbenchProps } from './workbench-props.ts';

interface StartPanelProps {
  page: WorkbenchProps;
  controls: AttemptControls;
  /** Continues an expired attempt. Null if there is none. */
  onOvertime: (() => void) | null;
}

export function StartPanel({ page, controls, onOvertime }: StartPanelProps) {
  const { kata, attempts, onward, asked, extraMinutes } = page;
  const start = useStart(page.account, attempts, controls, page.actions);
  const { waiting, begin } = useEditorFirst(kata, start.begin);
  const starting = controls.starting ?? waiting;
  // A link that asks for a mode has already chosen the next step.
  const step = asked.mode === null ? onward?.step : null;
  const leadsOn = Boolean(step && attempts[0]?.passed && onward?.solutions);
  const notes = (
    <>
      <LastAttempt page={page} onOvertime={onOvertime} />
      {step && <NextStepNote step={step} primary={leadsOn} className="mb-4 border-b border-line pb-4" />}
    </>
  );
  const fields = { kata: kata.slug, ...(asked.language && { language: asked.language }) };
  return (
    <section className="pane h-full" aria-label="Start" id="editor">
      <StartSheet start={start} className="max-w-[44rem] wide:pt-6" notes={notes} terms={<Terms page={page} />}>
        <ModesList
          required={requiredKatas.includes(kata.slug)}
          limitMinutes={kata.limitMinutes + extraMinutes}
          starting={starting}
          onStart={(mode) => void begin(mode)}
          post={{ action: start.post, fields }}
          primary={!leadsOn}
          asked={asked.mode}
        />
        <p className={waiting ? 'mt-3 text-13 text-ink-2' : 'sr-only'} role="status">
          {starting && `Starting your attempt (${modeNames[starting].toLowerCase()}).`}
          {waiting && ' The clock won’t start while the editor is loading.'}
        </p>
      </StartSheet>
    </section>
  );
}

/**
 * Loads the editor while the learner reads, and holds back a start until it has loaded, so that no time is lost. Its
 * workers and icons follow, but hold nothing back: a learner can type without them.
 */
function useEditorFirst(kata: Kata, start: (mode: Mode) => Promise<unknown>) {
  /** Null once loading has finished. */
  const loading = useRef<Promise<void> | null>(null);
  const [waiting, setWaiting] = useState<Mode | null>(null);
  const countsLines = Boolean(kata.lineLimit);
  useEffect(() => {
    const leaving = new AbortController();
    const finish = () => {
      loading.current = null;
      const counter = countsLines ? (['prettier.worker.js'] as const) : [];
      void fetchAhead(['codicon.ttf', 'editor.worker.js', 'typescript.worker.js', ...counter], leaving.signal);
    };
    loading.current = loadEditor().then(finish, finish);
    return () => leaving.abort();
  }, [countsLines]);
  const begin = async (mode: Mode) => {
    if (waiting !== null) return;
    if (loading.current !== null) {
      setWaiting(mode);
      await loading.current;
      setWaiting(null);
    }
    await start(mode);
  };
  return { waiting, begin };
}

function LastAttempt({ page: { kata, attempts, onward }, onOvertime }: Omit<StartPanelProps, 'controls'>) {
  const [last] = attempts;
  if (last === undefined) return null;
  return (
    <div className="note mb-4 flex-wrap" data-last={last.state.kind === 'ended' ? last.state.end : 'open'}>
      <span className="grow">
        <b>{attemptName(last)}.</b> {endSentence(last)} {passedSentence(last, attempts)} {onward?.shortfall}{' '}
        {onward?.solutions && <Link href={`/katas/${kata.slug}/passed#solutions`}>See other solutions</Link>}
      </span>
      {onOvertime && (
        <AskForm fields={{ start: 'overtime' }} onAsk={onOvertime}>
          Continue in overtime
        </AskForm>
      )}
    </div>
  );
}

function Terms({ page: { kata, attempts, asked, extraMinutes } }: Pick<StartPanelProps, 'page'>) {
  const bestMs = personalBestMs(attempts);
  return (
    <>
      {kata.title} has a time limit of {kata.limitMinutes} minutes{extraText(extraMinutes)}.
      {bestMs !== null && ` Your best time is ${clockText(bestMs)}.`} {clockTerms}
      {asked.language && ` The editor opens in ${languageRecords[asked.language].name}.`}
    </>
  );
}
