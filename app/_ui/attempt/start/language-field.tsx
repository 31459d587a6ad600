'use client';
/** A start form's choice of language. It keeps its own state, so it works before the page's scripts have loaded. */
import { useCallback, useEffect, useId, useRef } from 'react';
import { languageTraits, type Language } from '#contract/language/languages.ts';

interface LanguageFieldProps {
  languages: readonly Language[];
  first: Language;
  warnings?: Partial<Record<Language, string>>;
  onChoose?(language: Language): void;
}

export function LanguageField({ languages, first, warnings = {}, onChoose }: LanguageFieldProps) {
  const id = useId();
  const field = useRef<HTMLFieldSetElement>(null);
  const report = useCallback(() => {
    const checked = field.current?.querySelector<HTMLInputElement>(':checked')?.value;
    onChoose?.(languages.find((language) => language === checked) ?? first);
  }, [languages, first, onChoose]);
  // The learner may have chosen before the page's scripts loaded.
  useEffect(report, [report]);
  return (
    <fieldset ref={field} onChange={report}>
      <legend>Language</legend>
      <div className="segmented">
        {languages.map((language) => (
          <label key={language}>
            <input
              type="radio"
              name="language"
              value={language}
              defaultChecked={language === first}
              aria-describedby={warnings[language] && `${id}-${language}`}
            />
            {languageTraits[language].name}
          </label>
        ))}
      </div>
      {Object.entries(warnings).map(([language, warning]) => (
        <span key={language} id={`${id}-${language}`} data-if={language}>
          <span className="mt-2 block text-13 wrap-anywhere text-ochre">{warning}</span>
        </span>
      ))}
    </fieldset>
  );
}
