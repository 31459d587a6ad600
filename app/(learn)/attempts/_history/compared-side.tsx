/** The heading and the shown text of one side of a comparison. */
import { partOnly } from '#content/words/verdict-titles.ts';
import { type Language, languageTraits } from '#contract/language/languages.ts';
import { shownOutcome } from '#contract/verdict/shown-outcome.ts';
import { shownHeadwayOf } from '#contract/verdict/steps.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import type { ComparedSide } from '#ui/history/compare-view.tsx';
import { shownSource } from '#ui/history/shown-source.ts';
import { outcomes } from '#ui/signs/status.tsx';
import { Moment } from '#ui/time/moment.tsx';

export interface SideFacts {
  name: string;
  href: string;
  at: Date;
  language: Language | null;
  verdict: Verdict | null;
}

export function comparedSide({ name, href, at, language, verdict }: SideFacts, whole: string): ComparedSide {
  const { text, leftOut } = shownSource(whole);
  const words = [
    language && languageTraits[language].name,
    verdict && (shownHeadwayOf(verdict) ?? outcomes[shownOutcome(verdict)].word),
    verdict?.part && partOnly(verdict.part),
  ].filter(Boolean);
  return {
    name,
    href,
    detail: (
      <>
        <Moment ms={at.getTime()} />
        {words.map((word) => `, ${word}`)}
      </>
    ),
    text,
    language,
    cut: leftOut > 0 ? `The last ${leftOut.toLocaleString('en-GB')} characters are not shown.` : null,
  };
}
