/** Which workers have each optional language, or how to add it. */
import { commandLine } from '#contract/command/command-line.ts';
import { languageTraits, languages, optionalLanguages } from '#contract/language/languages.ts';
import { withAnd } from '#contract/text/lists.ts';
import type { Figures } from '#server/summaries/installation/figures.ts';
import { Fact, Section } from './section.tsx';

export function Languages({ workers }: Pick<Figures, 'workers'>) {
  const builtIn = languages.filter((one) => !optionalLanguages.includes(one)).map((one) => languageTraits[one].name);
  return (
    <Section title="Languages">
      <dl className="installation-facts">
        <Fact name={builtIn.join(', ')}>Every worker</Fact>
        {optionalLanguages.map((language) => {
          const having = workers.flatMap((worker, index) => (worker.languages.includes(language) ? index + 1 : []));
          return (
            <Fact key={language} name={languageTraits[language].name}>
              {whichWorkers(having, workers.length)}
            </Fact>
          );
        })}
      </dl>
      {optionalLanguages
        .filter((language) => !workers.some((worker) => worker.languages.includes(language)))
        .map((language) => (
          <p key={language} className="mt-2 rounded-1 bg-sunken px-3 py-2 text-13">
            To offer {languageTraits[language].name}, run this on a worker’s machine. No restart is needed.
            <code translate="no" className="mt-1 block">
              {commandLine('operator', `add-language ${language}`)}
            </code>
          </p>
        ))}
    </Section>
  );
}

/** `having` holds positions, from 1, as the table of walls numbers them. */
function whichWorkers(having: readonly number[], all: number): string {
  if (having.length === 0) return 'No worker';
  if (having.length === all) return 'Every worker';
  return `${having.length === 1 ? 'Worker' : 'Workers'} ${withAnd(having.map(String))}`;
}
