/** An error that belongs to no single field. Screen readers announce it when it appears. */
import { X } from 'lucide-react';
import { smallIcon } from '../signs/icon.ts';

export function Refusal({ message }: { message: string | null }) {
  return (
    <div role="alert" className={message ? undefined : 'contents'}>
      {message && (
        <p className="note note-shu">
          <X {...smallIcon} />
          <span>{message}</span>
        </p>
      )}
    </div>
  );
}
