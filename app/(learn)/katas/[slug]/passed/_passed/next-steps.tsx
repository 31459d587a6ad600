/** Where a learner can go after a pass. */
import { canRise } from '#app/(learn)/_course/at-stake.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { isVariant, kataFamily } from '#content/kata-definition/variants.ts';
import { levelCounts } from '#content/levels/counts.ts';
import { nextBestStep } from '#content/standing/next-best-step.ts';
import { passesOf } from '#server/solution/policy.ts';
import type { Progress } from '#server/standing/progress.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { NextStepNote } from '#ui/standing/next-step-note.tsx';
import { RequirementGlyph, requirementWord } from '#ui/standing/requirement-state.tsx';
import { stepsAfterPass, stepsToPoints } from './after-pass.ts';

/** The steps that the course and the standard still require, best first. The first button is the page's only filled one. */
export function NextSteps({ progress: { agenda, course }, kata }: { progress: Progress; kata: string }) {
  const { requirements, katas } = agenda;
  const stepsOf = course.stakes[kata]!.some(canRise) ? stepsToPoints : stepsAfterPass;
  const steps = stepsOf(requirements, katas, kata);
  const title =
    course.set.length > 0 ? 'What comes next' : steps.length > 0 ? 'What the standard asks next' : 'The standard';
  return (
    <section aria-labelledby="asks" className="mt-6">
      <div className="side-head">
        <h2 id="asks">{title}</h2>
        <Link className="text-12" href="/standing">
          Standing
        </Link>
      </div>
      {steps.length === 0 ? (
        <NextStepNote step={nextBestStep(requirements, katas)} primary className="border-b border-line py-3" />
      ) : (
        <ol className="asks">
          {steps.map(({ standing, step }, index) => (
            <li key={step.href}>
              <RequirementGlyph state={standing.state} />
              <div>
                <h3>{step.title}</h3>
                <p>{step.text}</p>
              </div>
              <span className="num text-13 text-ink-3">{requirementWord(standing)}</span>
              <Link href={step.href} className={buttonClass({ look: index === 0 ? 'primary' : 'plain' })}>
                {step.act}
                <span className="sr-only">: {step.title}</span>
              </Link>
            </li>
          ))}
        </ol>
      )}
    </section>
  );
}

/** Leads to the kata's levels of Break it, which open with its solutions. */
export function BreakItOffer({ kata }: { kata: string }) {
  const count = levelCounts[kata];
  if (count === undefined) return null;
  return (
    <section aria-labelledby="break-it" className="mt-6">
      <div className="side-head">
        <h2 id="break-it">Break it</h2>
        <span className="text-12 text-ink-3">optional</span>
      </div>
      <div className="flex flex-wrap items-center justify-between gap-x-6 gap-y-2 border-b border-line py-3">
        <p className="text-ink-2">
          Play the network against {count} programs for this kata, each with one bug. Break them all for a distinction.
        </p>
        <Link href={`/break-it#${kata}`} className={buttonClass()}>
          Choose a level
        </Link>
      </div>
    </section>
  );
}

/** The variants in the kata's family that the learner has yet to pass, and that no course sets. */
export function MoreVariants({ kata, progress: { katas, read, course } }: { kata: Kata; progress: Progress }) {
  const left = kataFamily(kata, katas).filter(
    (one) =>
      isVariant(one) &&
      one.status === 'open' &&
      !course.set.includes(one.slug) &&
      passesOf(one.slug, read.work).length === 0,
  );
  if (left.length === 0) return null;
  return (
    <p className="mt-3 flex flex-wrap gap-x-4 text-13 text-ink-2 max-wide:leading-8">
      Optional: solve the same problem on {isVariant(kata) ? 'another' : 'a real'} service.
      {left.map(({ slug, title }) => (
        <Link key={slug} href={`/katas/${slug}`}>
          {title}
        </Link>
      ))}
    </p>
  );
}
