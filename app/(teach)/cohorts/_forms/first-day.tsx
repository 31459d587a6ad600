'use client';
/** The day from which a whole course's dates follow. */
import { useState } from 'react';
import { examDays } from '#contract/teaching/twelve-weeks.ts';
import { dayMs } from '#contract/time-units.ts';
import { Field } from '#ui/controls/field.tsx';

interface FirstDayProps {
  suggested?: string;
  /** Says what follows from the day, which is null while it is incomplete. */
  hintFor: (firstMs: number | null) => string;
}

export function FirstDay({ suggested = '', hintFor }: FirstDayProps) {
  const [day, setDay] = useState(suggested);
  // The field also takes years of five digits.
  const firstMs = day.length === 10 ? Date.parse(day) : null;
  return (
    <Field
      data-first-focus
      label="First day"
      // Browsers punctuate a date differently from the server.
      hint={<span suppressHydrationWarning>{hintFor(firstMs)}</span>}
      type="date"
      name="firstDay"
      required
      min="2000-01-01"
      max="2099-12-31"
      value={day}
      onChange={({ target }) => setDay(target.value)}
    />
  );
}

const fullDay = new Intl.DateTimeFormat('en-GB', { dateStyle: 'full', timeZone: 'UTC' });
const weekday = new Intl.DateTimeFormat('en-GB', { weekday: 'long', timeZone: 'UTC' });

/** `days` counts from the copied course's first date to its last. */
export function copyHint(firstMs: number | null, { suggested, days }: { suggested: string; days: number }): string {
  const usual = weekday.format(Date.parse(suggested));
  const notes = [
    'All dates move with it, and keep their times.',
    firstMs !== null && `The last is then ${fullDay.format(firstMs + days * dayMs)}.`,
    firstMs !== null && weekday.format(firstMs) !== usual && `Choose a ${usual} to keep the weekdays.`,
  ];
  return notes.filter(Boolean).join(' ');
}

export const twelveWeeksWords =
  'One kata a week, a midterm and a final, with partial credit. Homework earns half if it is up to a week late. You can edit everything afterwards.';

export function twelveWeeksHint(firstMs: number | null): string {
  if (firstMs === null) return 'The first homework opens on it, and the exams fall on its weekday.';
  const on = (days: number): string => fullDay.format(firstMs + days * dayMs);
  return `Homework is due each ${weekday.format(firstMs - dayMs)}. The midterm is on ${on(examDays.midterm)}, and the final on ${on(examDays.final)}.`;
}
