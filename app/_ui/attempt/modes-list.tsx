'use client';
/** The three modes, each with its description and start button. */
import { useState } from 'react';
import type { Mode } from '../../../contract/attempt.ts';
import type { ButtonLook } from '../button.tsx';
import { FromMemoryDialog } from './from-memory-dialog.tsx';
import { AskForm, StartForm, type StartPost } from './start-form.tsx';

export interface StartProps {
  limitMinutes: number;
  /** Whether the kata is part of the completion standard. */
  required: boolean;
  /** The mode being started, if any. */
  starting: Mode | null;
  onStart(mode: Mode): void;
}

interface ModesListProps extends StartProps {
  /** Null if the list only ever appears after the page's scripts have loaded. */
  post: StartPost | null;
  /** Whether one of the buttons is the screen's filled button. */
  primary: boolean;
  /**
   * The mode that a link asked for, timed by default. It gets the filled button, which the learner must still press.
   */
  asked?: Mode | null;
  /** Set if a practice attempt is already open. */
  withoutPractice?: boolean;
}

export function ModesList({
  limitMinutes,
  required,
  starting,
  onStart,
  post,
  primary,
  asked,
  withoutPractice,
}: ModesListProps) {
  const [asking, setAsking] = useState(asked === 'from-memory');
  const lookOf = (mode: Mode): ButtonLook['look'] => (primary && mode === (asked ?? 'timed') ? 'primary' : 'plain');
  const limit = `${limitMinutes} min`;
  const formOf = (mode: Mode) => ({
    mode,
    post,
    look: lookOf(mode),
    disabled: starting !== null,
    onStart: () => onStart(mode),
  });
  const { language } = post?.fields ?? {};
  return (
    <>
      <ul className="modes">
        <li>
          <h3>
            Timed <Limit text={limit} />
          </h3>
          <p>
            You get the starter code, prompt and hints.{' '}
            {required ? 'A pass within the time limit counts towards the standard.' : 'This kata is optional.'}
          </p>
          <StartForm {...formOf('timed')}>{starting === 'timed' ? 'Starting' : `Start, ${limitMinutes}:00`}</StartForm>
        </li>
        <li>
          <h3>
            From memory <Limit text={limit} />
          </h3>
          <p>
            You get only the signatures: no prompt, hints or earlier work.
            {required && ' A pass within the time limit also counts.'}
          </p>
          <AskForm
            fields={{ start: 'from-memory', ...(language !== undefined && { language }) }}
            look={lookOf('from-memory')}
            disabled={starting !== null}
            onAsk={() => setAsking(true)}
          >
            {starting === 'from-memory' ? 'Starting' : 'From memory'}
          </AskForm>
        </li>
        {!withoutPractice && (
          <li>
            <h3>
              Practice <Limit text="no limit" />
            </h3>
            <p>
              Continues from your latest work or the starter code. Submissions are judged and saved, but don’t count.
            </p>
            <StartForm {...formOf('practice')}>{starting === 'practice' ? 'Starting' : 'Practise'}</StartForm>
          </li>
        )}
      </ul>
      {asking && (
        <FromMemoryDialog
          limitMinutes={limitMinutes}
          onStart={() => {
            setAsking(false);
            onStart('from-memory');
          }}
          onClose={() => setAsking(false)}
        />
      )}
    </>
  );
}

const Limit = ({ text }: { text: string }) => <span className="text-12 font-normal text-ink-3">{text}</span>;
