'use client';
/** The languages that earn a cohort's points. */
import { useId } from 'react';
import type { Fault } from '#content/course/plan-faults.ts';
import { languageTraits, type Language } from '#contract/language/languages.ts';
import { Tick } from './tick.tsx';
import type { Edits } from './use-edits.ts';

export interface ListedLanguage {
  language: Language;
  /** False if the site no longer offers it. */
  offered: boolean;
}

interface LanguagesFieldProps {
  languages: readonly ListedLanguage[];
  edits: Edits;
  fault: Fault | undefined;
}

export function LanguagesField({ languages, edits, fault }: LanguagesFieldProps) {
  const hint = useId();
  return (
    <fieldset className="min-w-0">
      <legend className="field-label">Languages that earn points</legend>
      <div className="flex min-h-10 flex-wrap items-center gap-x-5">
        {languages.map(({ language, offered }) => (
          <Tick
            key={language}
            name={`language:${language}`}
            values={edits.values}
            invalid={fault !== undefined}
            describedBy={hint}
            onChange={edits.change}
          >
            {languageTraits[language].name}
            {!offered && <span className="text-13 text-ochre"> not available now</span>}
          </Tick>
        ))}
      </div>
      <p id={hint} className="hint" aria-live="polite">
        {fault ? (
          <span className="text-shu">{fault.message}</span>
        ) : (
          'A pass in another language still counts towards a learner’s own standing.'
        )}
      </p>
    </fieldset>
  );
}
