'use client';
/** Gives the viewer the conversations on the events of one execution. */
import { MessageSquareText } from 'lucide-react';
import { useEffect, useMemo, useRef } from 'react';
import type { CommentsProps, EventComments } from '#ui/execution/viewer/panes/comments.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { AtPlace, focusPlace, invitation } from './at-place.tsx';
import type { Talk } from './use-discussion.ts';

/** Undefined if the reader can neither read nor write any. With `openFirst`, they came for the first event's. */
export function useEventComments(talk: Talk | null, execution: string, openFirst: boolean): EventComments | undefined {
  return useMemo(() => {
    if (talk === null) return undefined;
    const events = talk.conversations.flatMap(({ place }) =>
      place.kind === 'step' && place.execution === execution ? place.step : [],
    );
    const writes = talk.cohorts.length > 0;
    if (!writes && events.length === 0) return undefined;
    const marked = new Set(events.toSorted((one, other) => one - other));
    return {
      marked,
      openFirst,
      label: writes ? invitation(talk.side, 'this event') : 'Comments',
      render: (props) => <AtEvent talk={talk} execution={execution} marked={marked} {...props} />,
    };
  }, [talk, execution, openFirst]);
}

interface AtEventProps extends CommentsProps {
  talk: Talk;
  execution: string;
  marked: ReadonlySet<number>;
}

function AtEvent({ talk, execution, marked, event, calls, titleOf, onEvent, onClose }: AtEventProps) {
  const frame = useRef<HTMLDivElement>(null);
  const { side } = talk;
  useEffect(() => {
    if (calls > 0 && frame.current) focusPlace(frame.current, side);
  }, [calls, side]);
  const conversations = talk.conversations.filter(
    ({ place }) => place.kind === 'step' && place.execution === execution && place.step === event,
  );
  const others = [...marked].filter((other) => other !== event);
  return (
    <div ref={frame}>
      <AtPlace
        talk={talk}
        conversations={conversations}
        place={{ kind: 'step', execution, step: event }}
        open
        onLeave={onClose}
      />
      {others.length > 0 && (
        <>
          <h3 className="quiet-h">Comments on other events</h3>
          <ul className="other-events">
            {others.map((other) => (
              <li key={other}>
                <button type="button" onClick={() => onEvent(other)}>
                  <MessageSquareText {...smallIcon} />
                  {titleOf(other)}
                </button>
              </li>
            ))}
          </ul>
        </>
      )}
    </div>
  );
}
