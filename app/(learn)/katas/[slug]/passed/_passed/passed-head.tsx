/** The pass in two lines, with its points and the marks that its family has reached. */
import { CircleCheck } from 'lucide-react';
import { Grades } from '#app/(learn)/_course/grades.tsx';
import type { Kata } from '#content/kata-definition/kata.ts';
import { findRule } from '#content/kata-files/material.ts';
import { familyMarks, marksReachedBy } from '#content/standing/family-marks.ts';
import { isFluent } from '#content/standing/fluent.ts';
import { listAwards } from '#content/standing/awards.ts';
import { awaitsWriter } from '#content/standing/standing.ts';
import { isWorthShowing } from '#server/cohorts/assignment/own-grade.ts';
import { readVerdictMaterial } from '#server/work/submission/rule-titles.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { modeName } from '#ui/history/mode-name.ts';
import { FamilyMarks } from '#ui/standing/family-marks.tsx';
import { WithCode } from '#ui/text/with-code.tsx';
import { argumentSentence, passedSentence, reachedSentence } from '../../_workbench/props/result.ts';
import type { Passed, Unpassed } from './load-passed.ts';

export function PassedHead({ kata, passed }: { kata: Kata; passed: Passed }) {
  const { pass, verdict, attempts, progress, compared } = passed;
  const { standing, read, scores, katas } = progress;
  const row = attempts.find(({ id }) => id === pass.attempt.id);
  // An exam's pass earns its points without an argument.
  const shortfall = row?.examKind ? null : argumentSentence(standing.requirements, pass.attempt.id);
  const argument = read.work.findLast(({ kind, attempt }) => kind === 'argument' && attempt?.id === pass.attempt.id);
  const fresh = marksReachedBy(pass.attempt.id, read.work, kata, katas);
  const awards = listAwards({ work: read.work, scores, isFluent: isFluent(read.work, katas) }, kata, katas);
  const isWhole = typeof compared !== 'string' && !compared.unpassed;
  const grades = progress.course.grades[kata.slug]?.filter(isWorthShowing) ?? [];
  return (
    <header className="flex flex-wrap items-center gap-x-8 gap-y-4">
      <div className="min-w-0 grow basis-[30rem]">
        <h1 className="wrap-anywhere">
          <CircleCheck
            size={30}
            strokeWidth={1.5}
            className="mr-2 inline align-[-0.2em] text-held"
            aria-hidden="true"
          />
          <bdi>{kata.title}</bdi>, {isWhole ? 'passed' : 'part passed'}
        </h1>
        <p className="mt-1 text-ink-2">
          <b className="text-ink">{reachedSentence(fresh, standing.requirements, pass.attempt.id)}</b>{' '}
          {row?.examKind && `${modeName(row.mode, row.examKind)}. `}
          {row && passedSentence(row, attempts)}
        </p>
        <p className="text-ink-2">
          {verdict.bonus.map((rule) => (
            <Bonus key={rule} pass={pass} rule={rule} word="passed" />
          ))}
          {verdict.bonusViolations.map(({ invariant }) => (
            <Bonus key={invariant} pass={pass} rule={invariant} word="missed" />
          ))}
        </p>
        <p className="mt-1 flex flex-wrap gap-x-4 max-wide:leading-8">
          <Link href={`/submissions/${pass.id}`}>See the verdict</Link>
          {argument && (
            <Link href={`/writings/${argument.id}`}>
              {argument.kind === 'argument' && awaitsWriter(argument) ? 'Check your argument' : 'Your argument'}
            </Link>
          )}
          <Link href={`/katas/${kata.slug}`}>Back to the kata</Link>
        </p>
        <Grades grades={grades} afterPass />
      </div>
      <FamilyMarks marks={familyMarks(read.work, kata, katas)} awards={awards} fresh={fresh} />
      {shortfall && <p className="note note-ochre w-full">{shortfall}</p>}
    </header>
  );
}

async function Bonus({ pass, rule, word }: { pass: Passed['pass']; rule: string; word: 'passed' | 'missed' }) {
  const title = findRule(await readVerdictMaterial(pass.kata), rule, pass.language)?.title ?? rule;
  return (
    <>
      Bonus {word}: “<WithCode>{title}</WithCode>”.{' '}
    </>
  );
}

/** Heads the solutions for a reader without a pass. */
export function SolutionsHead({ kata, teaches }: { kata: Kata } & Pick<Unpassed, 'teaches'>) {
  return (
    <header className="flex flex-wrap items-center gap-x-8 gap-y-4">
      <div className="min-w-0 grow basis-[30rem]">
        <h1 className="wrap-anywhere">
          <bdi>{kata.title}</bdi>
        </h1>
        <p className="mt-1 text-ink-2">
          {teaches
            ? 'You see the solutions because you’re an instructor. Each cohort decides whether its learners need a pass.'
            : 'Read one until you see the idea, then write it in your own way.'}
        </p>
      </div>
      <Link href={`/katas/${kata.slug}`} className={buttonClass({ look: 'primary' })}>
        {teaches ? 'Open the kata' : 'Back to practice'}
      </Link>
    </header>
  );
}
