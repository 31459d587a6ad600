'use client';
/** Open, locked or an exam. It is sent as two ticks, because older forms send the lock as one. */
import { ChevronDown } from 'lucide-react';
import { useRef } from 'react';
import { examFieldsOf, examTermsIn } from '#content/course/exam-fields.ts';
import { noExam } from '#content/course/plan.ts';
import { smallIcon } from '#ui/signs/icon.ts';
import { suggestedWindow } from './exam-edits.ts';
import { tickOf, type Fields } from './fields.ts';
import type { Surroundings } from './kata-notes.ts';
import type { ListedKata } from './listed-kata.ts';

interface KindFieldProps extends Surroundings {
  kata: ListedKata;
  invalid: boolean;
  /** The id of the element that describes it. */
  describedBy: string;
}

export function KindField({ kata, invalid, describedBy, edits: { values, change }, saved, today }: KindFieldProps) {
  const { slug, title, languages, limitMinutes } = kata;
  const exam = `exam:${slug}`;
  const locked = `locked:${slug}`;
  /** A look at the exam's fields must not cost the kata its dates, so untouched suggestions are taken back. */
  const filled = useRef<{ suggested: Fields; before: Fields }>(null);

  const makeExam = () => {
    const terms = saved[exam] === 'on' ? examTermsIn(saved, slug) : { ...noExam, examMinutes: limitMinutes };
    const suggested = { ...suggestedWindow(values, slug, terms.examMinutes!, today), [`set:${slug}`]: 'on' };
    const before = Object.fromEntries(Object.keys(suggested).map((field) => [field, values[field]!]));
    filled.current = { suggested, before };
    change({ ...suggested, ...examFieldsOf(slug, terms), [locked]: 'off' });
  };
  const makeOrdinary = (isLocked: boolean) => {
    const { suggested = {}, before } = filled.current ?? {};
    const isUntouched = saved[exam] !== 'on' && Object.keys(suggested).every((one) => values[one] === suggested[one]);
    filled.current = null;
    change({ ...(isUntouched && before), ...examFieldsOf(slug, noExam), [locked]: tickOf(isLocked) });
  };
  return (
    <div className="course-kind flex items-center gap-1.5">
      <span aria-hidden="true" className="w-12 flex-none text-13 text-ink-2 wide:hidden">
        Kind
      </span>
      <span className="select">
        <select
          aria-label={`${title}: Kind`}
          aria-invalid={invalid || undefined}
          aria-describedby={describedBy}
          value={values[exam] === 'on' ? 'exam' : values[locked] === 'on' ? 'locked' : 'open'}
          onChange={({ target }) => (target.value === 'exam' ? makeExam() : makeOrdinary(target.value === 'locked'))}
        >
          <option value="open">Open</option>
          <option value="locked">Locked</option>
          {languages.length > 0 && <option value="exam">Exam</option>}
        </select>
        <ChevronDown {...smallIcon} />
      </span>
      <input type="hidden" name={locked} value={values[locked]} />
      <input type="hidden" name={exam} value={values[exam]} />
    </div>
  );
}
