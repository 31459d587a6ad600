/** A refusal from the server. If it asks the reader to sign in from another tab, those words open that tab. */
import type { Ref } from 'react';

const advice = 'Sign in from another tab';

export function RefusalText({ message }: { message: string }) {
  const at = message.indexOf(advice);
  if (at < 0) return message;
  return (
    <span>
      {message.slice(0, at)}
      <a href="/sign-in" target="_blank" className="font-medium underline">
        {advice}
      </a>
      {message.slice(at + advice.length)}
    </span>
  );
}

interface RefusalNoteProps {
  /** Without a message, the note renders nothing. */
  message: string | null;
  className: string;
  ref?: Ref<HTMLParagraphElement>;
}

export function RefusalNote({ message, className, ref }: RefusalNoteProps) {
  if (!message) return null;
  return (
    <p ref={ref} className={`note note-ochre ${className}`} role="alert">
      <RefusalText message={message} />
    </p>
  );
}
