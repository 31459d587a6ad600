/** The pass in two lines, with its points. The learner's standing joins them once no points are open. */
import { canRise } from '#app/(learn)/_course/at-stake.ts';
import { Stakes } from '#app/(learn)/_course/stakes.tsx';
import type { Kata } from '#content/kata-definition/kata.ts';
import { findRule } from '#content/kata-files/read-rules.ts';
import { isWorthShowing } from '#server/assignment/stake.ts';
import { attemptName } from '#ui/attempt/mode-words.ts';
import { Link } from '#ui/controls/link.tsx';
import { modeName } from '#ui/history/mode-name.ts';
import { StandingRing } from '#ui/standing/ring.tsx';
import { WithCode } from '#ui/text/with-code.tsx';
import { summarisePassed } from '#ui/verdict/words.ts';
import { argumentSentence, passedSentence } from '../../_workbench/props/result.ts';
import { achievement } from './after-pass.ts';
import type { Passed } from './load-passed.ts';

export function PassedHead({ kata, passed }: { kata: Kata; passed: Passed }) {
  const { pass, verdict, attempts, progress, compared } = passed;
  const { standing, read } = progress;
  const row = attempts.find(({ id }) => id === pass.attempt.id);
  // An exam's pass earns its points without an argument.
  const shortfall = row?.examKind ? null : argumentSentence(standing.requirements, pass.attempt.id);
  const argument = read.work.findLast(({ kind, attempt }) => kind === 'argument' && attempt?.id === pass.attempt.id);
  const { figure, caption } = achievement(standing.requirements, kata.slug, progress.course.set.includes(kata.slug));
  const stakes = progress.course.stakes[kata.slug]!.filter(isWorthShowing);
  return (
    <header className="flex flex-wrap items-center gap-x-8 gap-y-4">
      <div className="min-w-0 grow basis-[30rem]">
        <h1>
          {kata.title}, {compared?.own ? 'passed' : 'part passed'}
        </h1>
        <p className="mt-1 text-ink-2">
          {row?.examKind ? modeName(row.mode, row.examKind) : attemptName(pass.attempt)}.{' '}
          {row && passedSentence(row, attempts)}
        </p>
        <p className="text-ink-2">
          {summarisePassed(verdict)}{' '}
          {verdict.bonus.map((rule) => (
            <Bonus key={rule} pass={pass} rule={rule} word="held" />
          ))}
          {verdict.bonusViolations.map(({ invariant }) => (
            <Bonus key={invariant} pass={pass} rule={invariant} word="missed" />
          ))}
        </p>
        <p className="mt-1 flex flex-wrap gap-x-4 max-wide:leading-8">
          <Link href={`/submissions/${pass.id}`}>See the verdict</Link>
          {argument && <Link href={`/writings/${argument.id}`}>Your argument</Link>}
          <Link href={`/katas/${kata.slug}`}>Back to the kata</Link>
        </p>
        <Stakes stakes={stakes} afterPass />
      </div>
      {!stakes.some(canRise) && (
        <div className="flex items-center gap-4">
          <StandingRing standing={standing} size="small" />
          <p className="text-ink-2">
            <b className="block text-20 text-ink">{figure}</b>
            {caption}
          </p>
        </div>
      )}
      {shortfall && <p className="note note-ochre w-full">{shortfall}</p>}
    </header>
  );
}

async function Bonus({ pass, rule, word }: { pass: Passed['pass']; rule: string; word: 'held' | 'missed' }) {
  const title = (await findRule(pass.kata, rule, pass.language))?.title ?? rule;
  return (
    <>
      Bonus {word}: “<WithCode>{title}</WithCode>”.{' '}
    </>
  );
}

/** Heads the solutions for an instructor who has no pass to set beside them. */
export function SolutionsHead({ kata }: { kata: Kata }) {
  return (
    <header>
      <h1>{kata.title}</h1>
      <p className="mt-1 text-ink-2">
        You see the solutions because you’re an instructor. Learners see them after a pass.{' '}
        <Link href={`/katas/${kata.slug}`}>Open the kata</Link>
      </p>
    </header>
  );
}
