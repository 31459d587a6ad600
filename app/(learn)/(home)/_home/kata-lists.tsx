/** The katas' rows: in one list, or the course's first if it leaves out a required kata. */
import { Fragment } from 'react';
import { GradeChanges } from '#app/(learn)/_course/grade-changes.tsx';
import { keyOf } from '#app/(learn)/_course/grade-words.ts';
import { RegradeNote } from '#app/(learn)/_course/regrade-note.tsx';
import type { Kata } from '#content/kata-definition/kata.ts';
import { isVariant, kataFamily } from '#content/kata-definition/variants.ts';
import { familyRows } from '#content/standing/family-rows.ts';
import type { NextBestStep } from '#content/standing/standing.ts';
import { visibleText } from '#content/words/visible-text.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { withOr } from '#contract/text/lists.ts';
import { pickNextDate } from '#server/cohorts/assignment/next-date.ts';
import { isWorthShowing } from '#server/cohorts/assignment/own-grade.ts';
import { KataDate } from './kata/kata-date.tsx';
import { Points, Total } from './kata/kata-points.tsx';
import { KataRow, type Row } from './kata/kata-row.tsx';
import type { Home } from './load-home.ts';

export function KataLists({ home }: { home: Home }) {
  const { katas, course, cohorts } = home;
  if (cohorts.length === 0) return <List home={home} katas={katas} />;
  const isListed = ({ slug, variantOf }: Kata) => course.set.some((one) => one === slug || one === variantOf);
  const set = course.narrowed ? katas.filter(isListed) : katas;
  const others = katas.filter((kata) => !set.includes(kata));
  const yours = cohorts.length > 1 ? 'courses' : 'course';
  return (
    <>
      <section aria-labelledby="course" className="mt-6">
        <div className="side-head flex-wrap gap-x-6">
          <h2 id="course">Your {yours}</h2>
          <div className="min-w-0 wide:text-right">
            {course.scores.map((score, index) => (
              <Total key={index} score={score} named={cohorts.length > 1} />
            ))}
          </div>
        </div>
        <List home={home} katas={set} />
        <SecretAssignments home={home} />
      </section>
      {others.length > 0 && (
        <section aria-labelledby="others" className="mt-10">
          <div className="side-head flex-wrap gap-x-6">
            <h2 id="others">Not part of your {yours}</h2>
            <p className="text-13 text-ink-3">You can start these at any time.</p>
          </div>
          <List home={home} katas={others} />
        </section>
      )}
    </>
  );
}

/** The assignments that keep their kata secret, and so stand in no kata's row. */
const SecretAssignments = ({ home: { course } }: { home: Home }) =>
  [...course.unopened, ...course.exams.filter(({ kata }) => kata === null)].map((grade) => {
    const untitled = { ...grade, label: null };
    const date = grade.exam ? null : pickNextDate([grade], null, grade.readMs);
    return (
      <div key={keyOf(grade)} className="grid gap-1.5 border-b border-line py-5 pl-8 wide:pl-11">
        <h2 className="text-17 wrap-anywhere">
          <bdi>{visibleText(grade.title)}</bdi>
        </h2>
        {isWorthShowing(grade) && <Points grade={untitled} />}
        {date && <KataDate date={date} mixed={course.mixed} titled={false} />}
        <GradeChanges grade={untitled} />
        <RegradeNote grade={untitled} />
      </div>
    );
  });

function List({ home, katas }: { home: Home; katas: readonly Kata[] }) {
  return (
    <ol>
      {familyRows(home, katas, home.katas).map(({ kata, variants, family }) => (
        <KataRow
          key={kata.slug}
          {...rowOf(home, kata)}
          family={family}
          variants={variants.map((variant) => rowOf(home, variant))}
          isNewcomer={home.work.length === 0}
          withoutSteps={home.course.untimed && katas.some(({ slug }) => home.course.set.includes(slug))}
        />
      ))}
    </ol>
  );
}

/** Null if the filled button offers the same step, or if the family is unsolved, because its title then leads in. */
function neededFor({ summaries, needed, katas, next }: Home, kata: Kata): NextBestStep | null {
  const step = needed[kata.slug] ?? null;
  if (next.kind === 'advance' && next.step.href === step?.href) return null;
  const isBegun = kataFamily(kata, katas).some(({ slug }) => summaries[slug]!.solved);
  return step?.kind === 'begin' && !isBegun ? null : step;
}

function rowOf(home: Home, kata: Kata): Row {
  const { summaries, course } = home;
  const { slug } = kata;
  const date = course.dates[slug];
  const grades = course.grades[slug]!;
  const languages = course.languages[slug]!.map((one) => languageTraits[one].name);
  // Titled assignments name their own languages.
  const isRestricted = languages.length < kata.languages.length && grades.every(({ label }) => label === null);
  const homework = grades.filter(({ exam }) => !exam);
  const terms = grades.length > 0 && (
    <>
      {homework.filter(isWorthShowing).map((grade) => (
        <Points key={keyOf(grade)} grade={grade} />
      ))}
      {date && <KataDate date={date} mixed={course.mixed} titled={homework.length > 1} />}
      {[...homework, ...grades.filter(({ exam }) => exam)].map((grade) => (
        <Fragment key={keyOf(grade)}>
          {grade.exam && <Points grade={grade} />}
          <GradeChanges grade={grade} />
          <RegradeNote grade={grade} />
        </Fragment>
      ))}
      {isRestricted && <p className="text-13">In {withOr(languages)}</p>}
    </>
  );
  const optional = !kata.required && grades.length === 0 && (isVariant(kata) || !course.narrowed);
  const isDue = grades.some(({ exam }) => exam?.state === 'due' && !exam.isCalledOff);
  return {
    kata,
    summary: summaries[slug]!,
    needed: neededFor(home, kata),
    optional,
    access: isDue ? 'exam' : course.closed.includes(slug) ? 'closed' : 'usual',
    terms,
  };
}
