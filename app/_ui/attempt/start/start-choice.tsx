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
import { modeNames, needsClock, type OpenPoints } from '../mode-words.ts';
import { Choices, type ChoicesProps } from './choices.tsx';
import { FromMemoryDialog } from './from-memory-dialog.tsx';
import { ChoicesLink } from './ways-to-start.tsx';

/** How the form reaches the server without scripts. */
interface StartPost {
  action(data: FormData): void;
  /** Hidden fields that name the attempt's subject, such as the kata. */
  fields: Readonly<Record<string, string>>;
}

interface StartChoiceProps extends ChoicesProps {
  points: OpenPoints;
  /** What to know before any clock starts. */
  clockWarning: ReactNode;
  /** The mode being started, if any. */
  starting: Mode | null;
  onStart(mode: Mode, language: Language | null): void;
  /** The mode that a link asked for. If it is from memory, its dialog opens at once. */
  asked?: Mode | null;
  post: StartPost;
  /** Set if practice is open already. */
  continues?: boolean;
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
  const { kata, limitMinutes, starting, first, post, keyed } = props;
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
        <Choices {...props} />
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
                  {needsClock(props.points) && ' (no points)'}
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

/** On a phone the button leaves the form for a bar under the thumb, so the bar names the choices. */
export function Chosen({ kata }: { kata: Kata }) {
  return (
    <ChoicesLink className="start-chosen">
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
    </ChoicesLink>
  );
}
