'use client';
/** More time for one learner: on a clock that runs, in a sitting that has ended, or in every attempt. */
import { useCallback, useState } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { extraMinutesOf, minutesMax, percentMax, type ExtraTime } from '#contract/teaching/extra-time.ts';
import { counted } from '#contract/text/counted.ts';
import { minuteMs } from '#contract/time-units.ts';
import { loadExtraTime, saveExtraTime } from '#server/cohorts/extra-time/actions.ts';
import { giveExamTime } from '#server/summaries/room/actions.ts';
import { grantMinutes } from '#server/work/attempt/actions.ts';
import { useRefresh } from '#ui/browser/use-refresh.ts';
import { Button } from '#ui/controls/button.tsx';
import { Choice } from '#ui/controls/choice.tsx';
import { Field } from '#ui/controls/field.tsx';
import { useLoaded } from '../_forms/use-loaded.ts';
import { MinutesField, reopenHint, TimeDialog, type Closing } from './time-dialog.tsx';

/** An attempt that can get more time. `exam` is its assignment's id, and `leftMs` is null if its time ran out. */
export type Clock = { attempt: string; title: string } & (
  | { kind: 'running'; exam?: string }
  | { kind: 'ended'; exam: string; leftMs: number | null; isAdjusted: boolean; hasPractised: boolean }
);

interface MoreTimeProps {
  cohort: string;
  learner: { id: string; name: string; hasLeft?: boolean };
  clocks: readonly Clock[];
}

export function MoreTime(props: MoreTimeProps) {
  const { refreshNow } = useRefresh();
  // A refresh must not change what the open dialog offers.
  const [asked, setAsked] = useState<MoreTimeProps | null>(null);
  const finish = () => {
    setAsked(null);
    refreshNow();
  };
  return (
    <>
      <Button aria-label={`More time for ${props.learner.name}`} aria-haspopup="dialog" onClick={() => setAsked(props)}>
        More time
      </Button>
      {asked && <LearnerTime {...asked} onDone={finish} onClose={() => setAsked(null)} />}
    </>
  );
}

export function LearnerTime({ cohort, learner: { id, name, hasLeft }, clocks, ...closing }: MoreTimeProps & Closing) {
  const [chosen, setChosen] = useState(0);
  const clock = clocks[chosen];
  const { found, refusal } = useLoaded(useCallback(() => loadExtraTime({ cohort, account: id }), [cohort, id]));
  const choice = (index: number) => ({ name: 'reach', checked: index === chosen, onChange: () => setChosen(index) });

  function send({ minutes, percent, key }: ExtraTime & { key: string }) {
    if (!clock) return saveExtraTime({ cohort, account: id, percent, minutes });
    const { attempt, exam, kind } = clock;
    if (exam) return giveExamTime({ cohort, assignment: exam, [kind]: [attempt], minutes, key });
    return grantMinutes({ attempt, minutes });
  }
  const verb = clock ? (clock.kind === 'running' ? 'Add minutes' : 'Reopen') : found && 'Save';
  return (
    <TimeDialog whom={<bdi>{visibleText(name)}</bdi>} verb={verb} send={send} {...closing}>
      {clocks.length > 0 && (
        <fieldset aria-label="Where the time goes" className="wrap-anywhere">
          {clocks.map((one, index) => (
            <Choice key={one.attempt} {...choice(index)} label={visibleText(one.title)} note={stateWords(one)} />
          ))}
          {!hasLeft && <Choice {...choice(clocks.length)} label="Every timed attempt" note="Now and in future." />}
        </fieldset>
      )}
      {clock && <MinutesField hint={clock.kind === 'ended' ? reopenHint : runningHint} />}
      {clock?.kind === 'ended' && clock.isAdjusted && (
        <p className="note note-ochre">Their points are adjusted. Undo that, or more work won’t change them.</p>
      )}
      {clock?.kind === 'ended' && clock.hasPractised && (
        <p className="note note-ochre">
          They have practised this kata since. Reopening ends that attempt, and keeps its work.
        </p>
      )}
      {!clock &&
        (found ? (
          <ExtraFields saved={found.extra} isAlone={clocks.length === 0} />
        ) : (
          <p role="status">{refusal ?? 'Loading…'}</p>
        ))}
    </TimeDialog>
  );
}

const runningHint = 'Their clock moves at once, and may run past the due time or the close.';

function stateWords(clock: Clock): string {
  if (clock.kind === 'running') return 'Their clock is running.';
  if (clock.leftMs === null) return 'Their time ran out.';
  return `They finished with ${counted(Math.max(0, Math.ceil(clock.leftMs / minuteMs)), 'minute')} left.`;
}

/** `isAlone`: the dialog has no other field, so the focus comes here. */
function ExtraFields({ saved, isAlone }: { saved: ExtraTime; isAlone: boolean }) {
  const [extra, setExtra] = useState(saved);
  const field = (name: keyof ExtraTime) => ({
    name,
    type: 'number',
    min: 0,
    placeholder: '0',
    defaultValue: saved[name] || '',
    onChange: ({ target }: { target: HTMLInputElement }) => setExtra({ ...extra, [name]: Number(target.value) }),
  });
  return (
    <>
      <div className="flex gap-4">
        <Field {...field('percent')} autoFocus={isAlone} label="Percent of the limit" max={percentMax} />
        <Field {...field('minutes')} label="Minutes" max={minutesMax} />
      </div>
      <p className="text-13 text-ink-2">
        Each 60-minute attempt or exam lasts <b>{60 + extraMinutesOf(extra, 60)} minutes</b>, and their due times and
        closes move too. A running clock gets the time at once, and never gets shorter.
      </p>
    </>
  );
}
