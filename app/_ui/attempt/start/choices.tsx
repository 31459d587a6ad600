'use client';
/** A start form's fields: the language and the mode. */
import { ChevronRight } from 'lucide-react';
import type { ReactNode } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import type { Language } from '#contract/language/languages.ts';
import { smallIcon } from '#ui/signs/icon.ts';
import { WithCode } from '#ui/text/with-code.tsx';
import { modeNames, type Offer } from '../mode-words.ts';
import { LanguageField } from './language-field.tsx';
import { choicesId } from './ways-to-start.tsx';

export interface ChoicesProps {
  kata: Kata;
  /** With any extra time. */
  limitMinutes: number;
  offers: readonly Offer[];
  /** The mode that is chosen at first. */
  first: Mode;
  /** The language that is chosen at first. Without one, the form does not ask. */
  language?: Language;
  /** For each language that earns no points. */
  warnings?: Partial<Record<Language, string>>;
  /** Reports the chosen language, so that the page's texts can follow it. */
  onLanguage?(language: Language): void;
  /** Follows the languages. */
  otherLanguages?: ReactNode;
  /** Folds the language and the mode away, which leaves the button. */
  brief?: boolean;
  /** Recommends practice. */
  firstTime?: boolean;
}

export function Choices(props: ChoicesProps) {
  const { kata, language, warnings } = props;
  const fields = (
    <div id={choicesId} tabIndex={-1} className="outline-none">
      {language && (
        <LanguageField languages={kata.languages} first={language} warnings={warnings} onChoose={props.onLanguage} />
      )}
      {props.otherLanguages}
      <ModeField {...props} />
    </div>
  );
  if (!props.brief) return fields;
  return (
    // The fold must not hide that the chosen language earns no points.
    <details className="start-ways" open={Boolean(language && warnings?.[language])}>
      <summary>
        <ChevronRight {...smallIcon} />
        {kata.languages.length > 1 ? 'Other modes and languages' : 'Other modes'}
      </summary>
      {fields}
    </details>
  );
}

function ModeField({ offers, limitMinutes, first, firstTime }: ChoicesProps) {
  return (
    <fieldset>
      <legend>Mode</legend>
      {offers.map(({ mode, line }) => (
        <label key={mode} className="start-mode">
          <input type="radio" name="mode" value={mode} defaultChecked={mode === first} />
          <span>
            <b>{modeNames[mode]}</b>
            {firstTime && mode === 'practice' && <span className="text-13 text-ink-2"> · begin here</span>}
          </span>{' '}
          <span>{mode === 'practice' ? 'no clock' : `${limitMinutes} min`}</span>{' '}
          <span>
            <WithCode>{line}</WithCode>
          </span>
        </label>
      ))}
    </fieldset>
  );
}
