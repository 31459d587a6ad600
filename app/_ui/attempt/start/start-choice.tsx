'use client';
/**
 * The form that starts an attempt. The browser can post it before the page's scripts have loaded, so its fields
 * keep their own state, and CSS shows the words that go with the chosen mode (`data-if`).
 */
import { useRef, useState, type ReactNode } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import { modes, type Mode } from '#contract/attempt/attempt.ts';
import { languageTraits, type Language } from '#contract/language/languages.ts';
import { Button } from '#ui/controls/button.tsx';
import { WithCode } from '#ui/text/with-code.tsx';
import { modeNames, type Offer, type OpenPoints } from '../mode-words.ts';
import { FromMemoryDialog } from './from-memory-dialog.tsx';
import { LanguageField } from './language-field.tsx';

/** How the form reaches the server without scripts. */
interface StartPost {
  action(data: FormData): void;
  /** Hidden fields that name the attempt's subject, such as the kata. */
  fields: Readonly<Record<string, string>>;
}

interface StartChoiceProps {
  kata: Kata;
  /** With any extra time. */
  limitMinutes: number;
  points: OpenPoints;
  /** What to know before any clock starts. */
  clockWarning: ReactNode;
  /** The mode being started, if any. */
  starting: Mode | null;
  onStart(mode: Mode, language: Language | null): void;
  offers: readonly Offer[];
  /** The mode that is chosen at first. */
  first: Mode;
  /** The mode that a link asked for. If it is from memory, its dialog opens at once. */
  asked?: Mode | null;
  /** The language that is chosen at first. Without one, the form does not ask. */
  language?: Language;
  /** For each language that earns no points. */
  warnings?: Partial<Record<Language, string>>;
  /** Reports the chosen language, so that the page's texts can follow it. */
  onLanguage?(language: Language): void;
  post: StartPost;
  /** Set if practice is open already. */
  continues?: boolean;
  /** Recommends practice. */
  firstTime?: boolean;
  /** Set if the screen has another filled button. */
  plain?: boolean;
  /** The page starts on Ctrl Enter. */
  keyed?: boolean;
  /** Shares the button's bar. */
  beside: ReactNode;
  /** Follows the button. */
  children?: ReactNode;
}

export function StartChoice(props: StartChoiceProps) {
  const { kata, limitMinutes, starting, first, language, post, keyed } = props;
  const form = useRef<HTMLFormElement>(null);
  const [asking, setAsking] = useState(props.asked === 'from-memory');
  const chosen = <Value extends string>(name: string, values: readonly Value[]) =>
    values.find((value) => value === new FormData(form.current!).get(name));
  const start = (mode: Mode) => props.onStart(mode, chosen('language', kata.languages) ?? null);
  return (
    <>
      <form
        ref={form}
        className="start-choice"
        action={post.action}
        onSubmit={(event) => {
          event.preventDefault();
          const mode = chosen('mode', modes) ?? first;
          if (mode === 'from-memory') setAsking(true);
          else start(mode);
        }}
      >
        {Object.entries(post.fields).map(([name, value]) => (
          <input key={name} type="hidden" name={name} value={value} />
        ))}
        {language && (
          <LanguageField
            languages={kata.languages}
            first={language}
            warnings={props.warnings}
            onChoose={props.onLanguage}
          />
        )}
        <ModeField {...props} />
        <div className="start-actions">
          {props.clockWarning}
          {props.beside}
          <Button
            type="submit"
            look={props.plain ? 'plain' : 'primary'}
            size="big"
            disabled={starting !== null}
            aria-keyshortcuts={keyed ? 'Control+Enter' : undefined}
          >
            {starting === null ? (
              <>
                <span data-if="practice">
                  {props.continues ? 'Continue practice' : 'Start practice'}
                  {props.points !== 'none' && ' (no points)'}
                </span>
                <span data-if="timed from-memory">
                  Start the {limitMinutes}-minute clock{props.points === 'exam' && ' (no points)'}
                </span>
              </>
            ) : (
              'Starting'
            )}
            {keyed && (
              <kbd className="max-wide:hidden" aria-hidden="true" translate="no">
                Ctrl ↵
              </kbd>
            )}
          </Button>
        </div>
        {props.children}
      </form>
      {asking && (
        <FromMemoryDialog
          kata={kata}
          limitMinutes={limitMinutes}
          warning={props.clockWarning}
          onStart={() => {
            setAsking(false);
            start('from-memory');
          }}
          onClose={() => setAsking(false)}
        />
      )}
    </>
  );
}

function ModeField({ offers, limitMinutes, first, firstTime }: StartChoiceProps) {
  return (
    <fieldset>
      <legend>Mode</legend>
      {offers.map(({ mode, line }) => (
        <label key={mode} className="start-mode">
          <input type="radio" name="mode" value={mode} defaultChecked={mode === first} />
          <span>
            <b>{modeNames[mode]}</b>
            {firstTime && mode === 'practice' && <span className="text-13 text-ink-2"> · begin here</span>}
          </span>{' '}
          <span>{mode === 'practice' ? 'no clock' : `${limitMinutes} min`}</span>{' '}
          <span>
            <WithCode>{line}</WithCode>
          </span>
        </label>
      ))}
    </fieldset>
  );
}

/** On a phone the button leaves the form for a bar under the thumb, so the bar names the choices. */
export function Chosen({ kata }: { kata: Kata }) {
  return (
    <a href="#start" className="start-chosen">
      <b>
        {modes.map((mode) => (
          <span key={mode} data-if={mode}>
            {modeNames[mode]}
          </span>
        ))}
        {kata.languages.map((language) => (
          <span key={language} data-if={language}>
            , {languageTraits[language].name}
          </span>
        ))}
      </b>{' '}
      Change
    </a>
  );
}
