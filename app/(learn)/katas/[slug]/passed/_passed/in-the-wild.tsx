/** Public reports of real systems that broke the same rules as the learner. */
import { findRule } from '#content/kata-files/material.ts';
import type { RuleInTheWild } from '#server/work/solution/queries.ts';
import { readVerdictMaterial } from '#server/work/submission/rule-titles.ts';
import { AuthorText, WithCode } from '#ui/text/with-code.tsx';
import type { Passed } from './load-passed.ts';

export function InTheWild({ wild, pass }: Pick<Passed, 'wild' | 'pass'>) {
  if (wild.length === 0) return null;
  return (
    <section aria-labelledby="wild" className="mt-8">
      <h2 id="wild" className="side-head">
        In the wild
      </h2>
      <p className="py-2.5 text-13 text-ink-2">
        Some of your submissions broke these rules. So did real systems, though not always for the same reason.
      </p>
      {wild.map((one) => (
        <Rule key={one.rule} {...one} pass={pass} />
      ))}
    </section>
  );
}

async function Rule({ rule, mistakes, pass }: RuleInTheWild & Pick<Passed, 'pass'>) {
  const title = findRule(await readVerdictMaterial(pass.kata), rule, pass.language)?.title ?? rule;
  return (
    <div className="grid gap-x-8 gap-y-1 border-t border-line py-2.5 wide:grid-cols-[18rem_minmax(0,1fr)]">
      <h3 className="text-14">
        <AuthorText>{title}</AuthorText>
      </h3>
      <ul className="grid gap-1.5 text-13">
        {mistakes.map(({ what, where, url }) => (
          <li key={url}>
            <WithCode>{what}</WithCode>{' '}
            <a className="whitespace-nowrap" href={url} target="_blank" rel="noopener noreferrer">
              {where}
            </a>
          </li>
        ))}
      </ul>
    </div>
  );
}
