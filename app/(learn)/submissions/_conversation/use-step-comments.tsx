'use client';
/** Gives the viewer the conversations on the steps of one execution. */
import { MessageSquareText } from 'lucide-react';
import { useEffect, useMemo, useRef } from 'react';
import type { CommentsProps, StepComments } from '#ui/execution/viewer/panes/comments.tsx';
import { smallIcon } from '#ui/signs/icon.ts';
import { AtPlace, focusPlace, invitation } from './at-place.tsx';
import type { Talk } from './use-discussion.ts';

/** Undefined if the reader can neither read nor write any. With `openFirst`, they came for the first step's. */
export function useStepComments(talk: Talk | null, execution: string, openFirst: boolean): StepComments | undefined {
  return useMemo(() => {
    if (talk === null) return undefined;
    const steps = talk.conversations.flatMap(({ place }) =>
      place.kind === 'step' && place.execution === execution ? place.step : [],
    );
    const writes = talk.cohorts.length > 0;
    if (!writes && steps.length === 0) return undefined;
    const marked = new Set(steps.toSorted((one, other) => one - other));
    return {
      marked,
      openFirst,
      label: writes ? invitation(talk.side, 'this step') : 'Comments',
      render: (props) => <AtStep talk={talk} execution={execution} marked={marked} {...props} />,
    };
  }, [talk, execution, openFirst]);
}

interface AtStepProps extends CommentsProps {
  talk: Talk;
  execution: string;
  marked: ReadonlySet<number>;
}

function AtStep({ talk, execution, marked, step, calls, titleOf, onStep, onClose }: AtStepProps) {
  const frame = useRef<HTMLDivElement>(null);
  const { side } = talk;
  useEffect(() => {
    if (calls > 0 && frame.current) focusPlace(frame.current, side);
  }, [calls, side]);
  const conversations = talk.conversations.filter(
    ({ place }) => place.kind === 'step' && place.execution === execution && place.step === step,
  );
  const others = [...marked].filter((other) => other !== step);
  return (
    <div ref={frame}>
      <AtPlace
        talk={talk}
        conversations={conversations}
        place={{ kind: 'step', execution, step }}
        open
        onLeave={onClose}
      />
      {others.length > 0 && (
        <>
          <h3 className="quiet-h">Comments on other steps</h3>
          <ul className="other-steps">
            {others.map((other) => (
              <li key={other}>
                <button type="button" onClick={() => onStep(other)}>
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
