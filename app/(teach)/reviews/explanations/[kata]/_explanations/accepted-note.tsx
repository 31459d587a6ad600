'use client';
/** What became of the previous page. It takes the focus, because the button that had it is gone. */
import { Check, Flag } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { counted } from '#contract/text/counted.ts';
import type { PassedOver } from '#server/work/review/explanations.ts';
import { smallIcon } from '#ui/signs/icon.ts';
import type { Accepted } from './use-acceptance.ts';

export function AcceptedNote({ accepted }: { accepted: Accepted | null }) {
  const note = useRef<HTMLDivElement>(null);
  useEffect(() => note.current?.focus(), [accepted]);
  if (accepted === null) return null;
  const { passedOver, unavailable } = accepted;
  const others = passedOver.length + unavailable;
  const Glyph = others === 0 ? Check : Flag;
  return (
    <div
      ref={note}
      tabIndex={-1}
      role="status"
      className={`note mb-4 outline-none ${others === 0 ? 'note-held' : 'note-ochre'}`}
    >
      <Glyph {...smallIcon} />
      <div className="min-w-0 wrap-anywhere">
        <b>You accepted {counted(accepted.accepted, 'sentence')}.</b>
        {others > 0 && ` The site skipped ${others}:`}
        <ul>
          {passedOver.map((each) => (
            <li key={each.open} className="mt-1">
              {/* Another tab, so that this list stays. */}
              <a href={`/reviews/${each.open}`} target="_blank">
                <bdi>{visibleText(each.writer)}</bdi>
              </a>
              : <Why text={each} />
            </li>
          ))}
          {unavailable > 0 && <li className="mt-1">You can no longer review {counted(unavailable, 'text')}.</li>}
        </ul>
      </div>
    </div>
  );
}

function Why({ text }: { text: PassedOver }) {
  switch (text.why) {
    case 'replaced':
      return 'they have submitted a newer version.';
    case 'begun':
      return 'you’ve begun a full review.';
    case 'reviewed':
      return (
        <>
          <bdi>{visibleText(text.by)}</bdi> {text.outcome} it in the meantime.
        </>
      );
  }
}
