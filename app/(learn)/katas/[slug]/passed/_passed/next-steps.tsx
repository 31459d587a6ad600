/** The steps that the course and the standard still require, best first. The first button is the page's only filled one. */
import { nextBestStep } from '#content/standing/next-best-step.ts';
import type { Progress } from '#server/standing/progress.ts';
import { buttonClass } from '#ui/controls/button.tsx';
import { Link } from '#ui/controls/link.tsx';
import { NextStepNote } from '#ui/standing/next-step-note.tsx';
import { RequirementGlyph, requirementWord } from '#ui/standing/requirement-state.tsx';
import { stepsAfterPass } from './after-pass.ts';

export function NextSteps({ progress: { agenda, course }, kata }: { progress: Progress; kata: string }) {
  const { requirements, katas } = agenda;
  const steps = stepsAfterPass(requirements, katas, kata);
  const beyondStandard = course.tailored || steps.some(({ standing }) => standing.requirement.number === 0);
  const title = beyondStandard ? 'What comes next' : steps.length > 0 ? 'What the standard asks next' : 'The standard';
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
