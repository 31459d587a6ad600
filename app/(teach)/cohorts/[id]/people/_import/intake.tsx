'use client';
/** Takes a roster as a file, or as pasted or typed lines. */
import { Upload } from 'lucide-react';
import { useId, useRef, type KeyboardEvent } from 'react';
import { Button } from '#ui/controls/button.tsx';
import { isShortcut } from '#ui/keyboard/shortcut.ts';
import { icon } from '#ui/signs/icon.ts';
import { useGiven } from './use-given.ts';
import type { Phase } from './use-import.ts';

/** What the empty box shows. People paste it to see what happens, so it has to read cleanly. */
export const exampleList = 'Ada Lovelace <ada@example.org>\nGrace Hopper, grace@example.org\nalan@example.org';

interface IntakeProps {
  typed: string;
  phase: Phase;
  onType: (text: string) => void;
  onGiven: (what: File | string) => void;
}

export function Intake({ typed, phase, onType, onGiven }: IntakeProps) {
  const busy = phase.kind === 'reading';
  const refusal = phase.kind === 'refused' ? phase.message : null;
  const id = useId();
  const file = useRef<HTMLInputElement>(null);
  useGiven(onGiven);
  const read = () => typed.trim() !== '' && !busy && onGiven(typed);
  const onKeyDown = (event: KeyboardEvent) => {
    if (isShortcut(event.nativeEvent, 'Ctrl+Enter')) read();
  };
  return (
    <div className="rounded-2 border border-dashed border-line-strong p-4">
      <label htmlFor={id} className="field-label">
        One person per line, with name and email
      </label>
      <textarea
        id={id}
        className="input min-h-24! resize-y py-2 font-mono text-13!"
        rows={4}
        spellCheck={false}
        autoComplete="off"
        placeholder={exampleList}
        value={typed}
        aria-describedby={`${id}-note`}
        aria-invalid={refusal ? true : undefined}
        onChange={({ target }) => onType(target.value)}
        onKeyDown={onKeyDown}
        translate="no"
      />
      <p id={`${id}-note`} role="status" className={refusal ? 'mt-1 text-13 text-shu' : 'hint'}>
        {refusal ??
          'Paste from a spreadsheet or an email, or drop an Excel or CSV file here. You’ll see a preview first.'}
      </p>
      <p className="mt-3 flex flex-wrap gap-2">
        <Button
          look={typed.trim() === '' ? 'plain' : 'primary'}
          aria-disabled={busy || typed.trim() === ''}
          onClick={read}
        >
          {busy ? 'Reading' : 'Preview list'}
        </Button>
        <Button onClick={() => file.current?.click()} aria-disabled={busy}>
          <Upload {...icon} /> Choose file
        </Button>
        <input
          ref={file}
          type="file"
          aria-label="Roster file"
          className="hidden"
          onChange={({ target }) => {
            const [chosen] = target.files ?? [];
            // Lets the user choose the same file again after correcting it.
            target.value = '';
            if (chosen) onGiven(chosen);
          }}
        />
      </p>
    </div>
  );
}
