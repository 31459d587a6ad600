'use client';
/**
 * The editor for the argument beside the code. It takes Markdown, previews it as the reviewer will see it, and counts
 * words as the server does.
 */
import { useContext, useState, type Ref } from 'react';
import { Check, CircleDashed } from 'lucide-react';
import { argumentLeastWords, checkArgument } from '#content/prose/argument.ts';
import { guardFields, type PasteGuard } from '#ui/editor/monaco/paste-guard.ts';
import { InExam } from '#ui/exam/in-exam.ts';
import { ProseText } from '#ui/prose/prose-text.tsx';
import { argumentForfeitWords } from '#ui/prose/review/forfeit-words.ts';
import { Status } from '#ui/signs/status.tsx';

interface ArgumentEditorProps {
  value: string;
  pasteGuard: PasteGuard | null;
  /** True until the newest draft has loaded, and once an exam's time is up. */
  readOnly: boolean;
  /** The learner has seen the key, which costs a new argument its points. */
  isForfeit: boolean;
  onChange(value: string): void;
  ref: Ref<HTMLTextAreaElement>;
}

export function ArgumentEditor({ value, pasteGuard, readOnly, isForfeit, onChange, ref }: ArgumentEditorProps) {
  const [preview, setPreview] = useState(false);
  const check = checkArgument({ argument: value });
  const inExam = useContext(InExam) !== null;
  const guard = (field: HTMLElement | null) => (field && pasteGuard ? guardFields(field, pasteGuard) : undefined);
  return (
    <>
      <p className="flex-none border-b border-line px-5 py-3 text-13 text-ink-2">
        Explain why money moves effectively once even though any message can be lost, delayed or duplicated. Say what
        each part guarantees and where that guarantee ends. Write at least {argumentLeastWords} words in Markdown.{' '}
        {inExam
          ? 'The exam’s points don’t need it. Only the completion standard does.'
          : 'Afterwards it is compared with a checklist.'}{' '}
        {isForfeit && <b className="text-ochre">{argumentForfeitWords}</b>}
      </p>
      {preview ? (
        <div className="pane-body" tabIndex={0} role="region" aria-label="Argument preview">
          <div className="prose">
            <ProseText text={value || '*Nothing to preview yet.*'} />
          </div>
        </div>
      ) : (
        <div className="contents" ref={guard}>
          <textarea
            ref={ref}
            className="argument-text"
            aria-label="Argument for effectively-once processing"
            spellCheck
            value={value}
            readOnly={readOnly}
            onChange={(event) => onChange(event.target.value)}
          />
        </div>
      )}
      <div className="pane-foot">
        <span className="grow">
          <Status
            tone={check.kind === 'ready' ? 'held' : 'caution'}
            glyph={check.kind === 'ready' ? Check : CircleDashed}
            small
          >
            {check.message}
          </Status>
        </span>
        <button type="button" aria-pressed={preview} onClick={() => setPreview(!preview)}>
          Preview: <b>{preview ? 'on' : 'off'}</b>
        </button>
      </div>
    </>
  );
}
