'use client';
/** The start page's form: the language, the mode and the one button. */
import { useMemo, useState } from 'react';
import { openPointsOf } from '#app/(learn)/_course/open-points.ts';
import { WindowWarning } from '#app/(learn)/_course/window-warning.tsx';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Language } from '#contract/language/languages.ts';
import { clockText } from '#ui/attempt/countdown.ts';
import { clockTerms, codingOffers, extraText, modeNames } from '#ui/attempt/mode-words.ts';
import { Chosen, StartChoice } from '#ui/attempt/start/start-choice.tsx';
import type { useSavedStart } from './use-saved-start.ts';
import { Link } from '#ui/controls/link.tsx';
import { RefusalNote } from '#ui/controls/refusal-text.tsx';
import { personalBestMs } from './props/result.ts';
import { firstMode, isUrgent } from './props/start-defaults.ts';
import type { WorkbenchProps } from './props/workbench-props.ts';
import { useEditorFirst } from './use-editor-first.ts';

interface StartPanelProps {
  page: WorkbenchProps;
  start: ReturnType<typeof useSavedStart>;
  /** Set if the page has another filled button. */
  plain: boolean;
  /** Set if the page leads with the opening. */
  brief: boolean;
  onLanguage(language: Language): void;
}

/** The language that the form offers first. */
export const firstLanguage = ({ asked, work, kata }: WorkbenchProps): Language =>
  asked.language ?? work.language ?? kata.languages[0]!;

export function StartPanel({ page, start, plain, brief, ...props }: StartPanelProps) {
  const { attempts, asked, extraMinutes, grades } = page;
  const kata = useMemo(
    () => ({ ...page.kata, languages: page.conditions.offered }),
    [page.kata, page.conditions.offered],
  );
  const language = firstLanguage(page);
  const [ahead, setAhead] = useState(language);
  const { waiting, begin } = useEditorFirst(kata, ahead, start.begin);
  const starting = start.starting ?? waiting;
  const first = start.continues ? (asked.mode ?? 'practice') : firstMode(asked.mode, attempts, grades);
  const points = openPointsOf(grades);
  const limitMinutes = kata.limitMinutes + extraMinutes;
  const onLanguage = (chosen: Language) => {
    setAhead(chosen);
    props.onLanguage(chosen);
  };
  const beside = (
    <>
      <RefusalNote message={start.refusal} className="w-full" />
      <p className={waiting ? 'w-full text-13 text-ink-2' : 'sr-only'} role="status">
        {starting && `Starting your attempt (${modeNames[starting].toLowerCase()}).`}
        {waiting && ' The clock won’t start while the editor is loading.'}
      </p>
      <Chosen kata={kata} />
    </>
  );
  return (
    <StartChoice
      // A link to this same page can ask for another mode.
      key={`${first} ${asked.mode === 'from-memory'} ${asked.language}`}
      asked={asked.mode}
      kata={kata}
      first={first}
      language={language}
      starting={starting}
      plain={plain}
      brief={brief}
      continues={start.continues}
      onStart={(mode, chosen) => void begin(mode, chosen)}
      onLanguage={onLanguage}
      otherLanguages={<OwnEditor kata={kata} />}
      beside={beside}
      offers={codingOffers(kata, points)}
      points={points}
      clockWarning={<WindowWarning grades={grades} limitMinutes={limitMinutes} />}
      warnings={page.conditions.warnings}
      limitMinutes={limitMinutes}
      post={{ action: start.post, fields: { kata: kata.slug } }}
      firstTime={attempts.length === 0 && !isUrgent(grades)}
      // This form replaces an exam's editor, where the same keys submit.
      keyed={points !== 'exam' && attempts[0]?.examKind === undefined}
    >
      <Terms page={page} start={start} brief={brief} />
    </StartChoice>
  );
}

/** Only the site has an own kata's suite, and it judges neither Java nor Rust. */
function OwnEditor({ kata }: { kata: Kata }) {
  return (
    <p className="mt-2 text-13 text-ink-2">
      Or practise in <Link href="/help/terminal">your own editor</Link>
      {kata.inFolder && !kata.own && ', in Java or Rust too'}:{' '}
      <code className="inline-block wrap-anywhere" translate="no">
        kata start {kata.slug}
      </code>
    </p>
  );
}

function Terms({ page, start, brief }: Pick<StartPanelProps, 'page' | 'start' | 'brief'>) {
  const { kata, attempts, extraMinutes } = page;
  const bestMs = personalBestMs(attempts);
  return (
    <p className={`text-13 text-ink-3 ${brief ? 'max-wide:mt-2' : 'mt-3'}`}>
      {attempts.length === 0 && <span data-if="practice">No clock. A program, the judge, tests your code.</span>}
      <span data-if="timed from-memory">
        {start.continues && 'Starting the clock ends your practice, and your code stays in your history. '}
        {clockTerms}
      </span>
      {extraMinutes > 0 && ` The time limit is ${kata.limitMinutes} minutes${extraText(extraMinutes)}.`}
      {bestMs !== null && ` Your best time is ${clockText(bestMs)}.`}
    </p>
  );
}
