'use client';
/**
 * The editor for the argument beside the code. It takes Markdown, previews it as the reviewer will see it, and counts
 * words as the server does.
 */
import { useState, type Ref } from 'react';
import { Check, CircleDashed } from 'lucide-react';
import { argumentLeastWords, checkArgument } from '#content/prose/argument.ts';
import { ProseText } from '#ui/prose/prose-text.tsx';
import { Status } from '#ui/signs/status.tsx';

interface ArgumentEditorProps {
  value: string;
  pasteOff: boolean;
  /** True until the newest draft has loaded. */
  readOnly: boolean;
  onChange(value: string): void;
  onPasteRefused(): void;
  ref: Ref<HTMLTextAreaElement>;
}

export function ArgumentEditor({ value, pasteOff, readOnly, onChange, onPasteRefused, ref }: ArgumentEditorProps) {
  const [preview, setPreview] = useState(false);
  const check = checkArgument({ argument: value });
  const refuse = (event: { preventDefault(): void }) => {
    if (!pasteOff) return;
    event.preventDefault();
    onPasteRefused();
  };
  return (
    <>
      <p className="flex-none border-b border-line px-5 py-3 text-13 text-ink-2">
        Explain why money moves effectively once even though any message can be lost, delayed or duplicated. Say what
        each part guarantees and where that guarantee ends. Write at least {argumentLeastWords} words in Markdown. If
        you’re in a cohort, an instructor reviews it. Otherwise you assess it yourself afterwards.
      </p>
      {preview ? (
        <div className="pane-body" tabIndex={0} role="region" aria-label="Argument preview">
          <div className="prose">
            <ProseText text={value || '*Nothing to preview yet.*'} />
          </div>
        </div>
      ) : (
        <textarea
          ref={ref}
          className="argument-text"
          aria-label="Argument for effectively-once processing"
          spellCheck
          value={value}
          readOnly={readOnly}
          onChange={(event) => onChange(event.target.value)}
          onPaste={refuse}
          onDrop={refuse}
          onDragOver={(event) => pasteOff && event.preventDefault()}
        />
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
