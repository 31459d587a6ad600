/** Optional ways to go on with a kata after a pass. */
import type { ReactNode } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import { isVariant, kataFamily } from '#content/kata-definition/variants.ts';
import { levelCounts } from '#content/levels/counts.ts';
import { isSolved } from '#content/standing/family-marks.ts';
import { stepForKata } from '#content/standing/next-best-step.ts';
import { canWait } from '#content/standing/next-step.ts';
import { commandLine } from '#contract/command/command-line.ts';
import { liveServers } from '#contract/command/live-servers.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { Link } from '#ui/controls/link.tsx';
import type { Passed } from './load-passed.ts';

export function GoFurther({ kata, passed: { pass, progress } }: { kata: Kata; passed: Passed }) {
  const server = liveServers.get(kata.slug);
  const levels = levelCounts[kata.slug];
  const isLeft = ({ slug }: Kata): boolean => !isSolved(progress.read.work, slug);
  const variants = kataFamily(kata, progress.katas).filter(
    (one) => isVariant(one) && isLeft(one) && !progress.course.set.includes(one.slug),
  );
  const needed = stepForKata(progress.studyPlan.requirements, progress.studyPlan.katas, kata.slug);
  const repeat = needed && canWait(progress, needed) ? needed.step : null;
  if (!repeat && !server && !levels && variants.length === 0) return null;
  return (
    <section aria-labelledby="further" className="mt-8">
      <h2 id="further" className="side-head">
        Go further
      </h2>
      {repeat && (
        <Way title="Against the clock">
          {repeat.text} Sleep on it first, and you’ll see what has stuck. <Link href={repeat.href}>{repeat.act}</Link>
        </Way>
      )}
      {server && (
        <Way title={`Run it against a real ${server}`}>
          <Live pass={pass} />
        </Way>
      )}
      {variants.length > 0 && (
        <Way title={`The same problem on ${isVariant(kata) ? 'another' : 'a'} service`}>
          {variants.map(({ slug, title }) => (
            <Link key={slug} href={`/katas/${slug}`} className="mr-4 inline-block max-wide:leading-8">
              {title}
            </Link>
          ))}
        </Way>
      )}
      {levels && (
        <Way title="Break it">
          Play the network against {levels} programs, each with one bug.{' '}
          <Link href={`/learn#${kata.slug}`}>Choose a level</Link>
        </Way>
      )}
    </section>
  );
}

const Way = ({ title, children }: { title: string; children: ReactNode }) => (
  <div className="grid gap-x-8 gap-y-1 border-b border-line py-2.5 wide:grid-cols-[18rem_minmax(0,1fr)]">
    <h3 className="text-14">{title}</h3>
    <p className="text-13 text-ink-2">{children}</p>
  </div>
);

function Live({ pass }: Pick<Passed, 'pass'>) {
  const { engine, name } = languageTraits[pass.language];
  return (
    <>
      {engine.kind === 'javascript' ? (
        <a href={`/submissions/${pass.id}/source`} download>
          Download your code
        </a>
      ) : (
        `The command runs only TypeScript and JavaScript, not ${name}. Solve the kata in one of them`
      )}
      , then give the file to a copy of Quorum Dojo on your own machine:
      <code className="mt-1 block wrap-anywhere text-ink" translate="no">
        {commandLine('live', `${pass.kata} FILE`)}
      </code>
    </>
  );
}
