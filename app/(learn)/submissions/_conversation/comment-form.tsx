'use client';
/** A field for one comment. It keeps its text until the server has taken it. */
import { useId, useState, type KeyboardEvent, type ReactNode } from 'react';
import { commentLengthMax } from '#contract/teaching/conversation.ts';
import { grouped } from '#contract/text/counted.ts';
import { plainText } from '#contract/text/plain-text.ts';
import { useWarningOnUnload } from '#ui/browser/use-unsaved.ts';
import { Button } from '#ui/controls/button.tsx';
import { RefusalText } from '#ui/controls/refusal-text.tsx';
import { isShortcut } from '#ui/keyboard/shortcut.ts';
import { setUnsent, useUnsent } from './unsent.ts';

interface CommentFormProps {
  /** The key of its unsent text. */
  unsent: string;
  /** The field's name. */
  label: string;
  placeholder: string;
  /** The button's text. */
  verb: string;
  /** Resolves to why it failed, or to null. */
  onSend(text: string): Promise<string | null>;
  /** What Escape does. */
  onLeave(): void;
  /** Further controls, after the button. */
  children?: ReactNode;
}

const schema = plainText('a comment', commentLengthMax);

export function CommentForm({ unsent, label, placeholder, verb, onSend, onLeave, children }: CommentFormProps) {
  const id = useId();
  const text = useUnsent(unsent);
  useWarningOnUnload(text.trim() !== '');
  const [sending, setSending] = useState(false);
  const [refusal, setRefusal] = useState<string | null>(null);
  const send = async () => {
    if (sending) return;
    const checked = schema.safeParse(text);
    if (!checked.success) return setRefusal(checked.error.issues[0]!.message);
    setRefusal(null);
    setSending(true);
    const failure = await onSend(checked.data);
    setSending(false);
    setRefusal(failure);
    if (failure === null) setUnsent(unsent, '');
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const sends = isShortcut(event.nativeEvent, 'Ctrl+Enter');
    if (!sends && !isShortcut(event.nativeEvent, 'Escape')) return;
    event.preventDefault();
    if (sends) void send();
    else onLeave();
  };
  return (
    <form
      className="comment-form"
      data-own-keys
      onKeyDown={onKeyDown}
      onSubmit={(event) => {
        event.preventDefault();
        void send();
      }}
    >
      <textarea
        className="input"
        dir="auto"
        aria-label={label}
        aria-describedby={refusal === null ? undefined : id}
        aria-invalid={text.length > commentLengthMax || undefined}
        placeholder={placeholder}
        readOnly={sending}
        value={text}
        onChange={({ target }) => {
          setUnsent(unsent, target.value);
          setRefusal(null);
        }}
      />
      {refusal !== null && (
        <p id={id} role="alert" className="text-13 text-shu">
          <RefusalText message={refusal} />
        </p>
      )}
      <div className="flex flex-wrap items-center gap-2">
        <Button
          type="submit"
          look={text === '' ? 'plain' : 'primary'}
          aria-disabled={sending}
          aria-keyshortcuts="Control+Enter"
          title={`${verb}, Ctrl ↵`}
        >
          {verb}
        </Button>
        {children}
        {text.length > commentLengthMax * 0.9 && (
          <span className={`ml-auto text-12 ${text.length > commentLengthMax ? 'text-shu' : 'text-ink-3'}`}>
            {grouped(text.length)} of {grouped(commentLengthMax)}
          </span>
        )}
      </div>
    </form>
  );
}
