'use client';
/**
 * The notices in an open attempt. They take their room from the foot of the desk, so the line that the learner is
 * typing stays where it is and nothing is covered. They never take the focus.
 */
import { X } from 'lucide-react';
import type { MouseEvent } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { focusMain } from '../browser/use-arrival-focus.ts';
import { Button } from '../controls/button.tsx';
import { icon } from '../signs/icon.ts';
import { NoticeLine } from './notice-line.tsx';
import type { Notices } from './use-notices.ts';

export function NoticeBar({ notices: { shown, dismiss } }: { notices: Notices }) {
  const onDismiss = (key: string, { currentTarget }: MouseEvent) => {
    if (document.activeElement === currentTarget) focusMain();
    dismiss(key);
  };
  return (
    // A screen reader announces only what is added to a live region that was there before.
    <div className="notice-bar" aria-live="polite">
      {shown.length > 0 && (
        <section aria-label="Notices">
          {shown.map(({ key, from, notice }) => (
            <NoticeLine key={key} from={from} notice={notice}>
              <Button
                look="ghost"
                size="square"
                aria-label={`Dismiss the notice for ${visibleText(from)}`}
                title="Dismiss"
                // A click leaves the cursor in the editor.
                onMouseDown={(event) => event.preventDefault()}
                onClick={(event) => onDismiss(key, event)}
              >
                <X {...icon} />
              </Button>
            </NoticeLine>
          ))}
        </section>
      )}
    </div>
  );
}
