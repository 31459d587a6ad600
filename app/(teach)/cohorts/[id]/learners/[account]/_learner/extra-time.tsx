'use client';
/** Gives a learner extra time on every attempt that they start from now on. */
import { useState } from 'react';
import { visibleText } from '#content/words/visible-text.ts';
import { extraMinutesOf, minutesMax, percentMax } from '#contract/teaching/extra-time.ts';
import type { LearnerPlace } from '#server/cohorts/cohort/learner-place.ts';
import { setExtraTimeByForm } from '#server/cohorts/extra-time/actions.ts';
import type { TimeLimit } from '#server/cohorts/extra-time/extra-time.ts';
import { AskFirst } from '#ui/controls/ask-first.tsx';
import { Field } from '#ui/controls/field.tsx';

interface ExtraTimeProps {
  place: Pick<LearnerPlace, 'id' | 'name' | 'cohort' | 'extra'>;
  limits: readonly TimeLimit[];
}

export function ExtraTime({ place: { id, name, cohort, extra }, limits }: ExtraTimeProps) {
  return (
    <AskFirst
      label="Extra time"
      question={
        <>
          Extra time for <bdi>{visibleText(name)}</bdi>
        </>
      }
      yes="Save"
      action={setExtraTimeByForm}
      fields={{ cohort: cohort.id, account: id }}
    >
      <Fields saved={extra} limits={limits} />
    </AskFirst>
  );
}

const usualPercents = [25, 50, 100];

const wholeNumber = { type: 'number', min: 0, step: 1, placeholder: '0' };

function Fields({ saved, limits }: { saved: LearnerPlace['extra']; limits: readonly TimeLimit[] }) {
  const [percent, setPercent] = useState(String(saved.percent || ''));
  const [minutes, setMinutes] = useState(String(saved.minutes || ''));
  const extra = { percent: Number(percent), minutes: Number(minutes) };
  return (
    <>
      <p>For every timed attempt they start from now on, extend the time limit by:</p>
      <div className="flex gap-4">
        <Field
          {...wholeNumber}
          data-first-focus
          label="Percent of the limit"
          name="percent"
          max={percentMax}
          list="usual-percents"
          value={percent}
          onChange={({ target }) => setPercent(target.value)}
        />
        <datalist id="usual-percents">
          {usualPercents.map((one) => (
            <option key={one} value={one} />
          ))}
        </datalist>
        <Field
          {...wholeNumber}
          label="Minutes"
          name="minutes"
          max={minutesMax}
          value={minutes}
          onChange={({ target }) => setMinutes(target.value)}
        />
      </div>
      <ul className="lines text-13">
        {limits.map(({ id, title, minutes: usual, elsewhere }) => {
          const here = extraMinutesOf(extra, usual);
          return (
            <li key={id}>
              <span className="grow">
                <bdi>{visibleText(title)}</bdi>
                {elsewhere > here && <span className="block text-12 text-ink-3">Another cohort gives them more</span>}
              </span>
              <span className="num whitespace-nowrap">
                <span className="text-ink-3">
                  {usual} + {Math.max(here, elsewhere)} =
                </span>{' '}
                {usual + Math.max(here, elsewhere)}
                <span className="unit">min</span>
              </span>
            </li>
          );
        })}
      </ul>
      <p className="text-13">
        Their due times and closes move too. To extend an attempt that’s already open, use “Grant minutes”.
      </p>
    </>
  );
}
