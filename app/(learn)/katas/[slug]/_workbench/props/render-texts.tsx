/** Gathers a kata's texts for the languages that a page needs, and renders them in those languages' words. */
import type { ReactNode } from 'react';
import type { Kata } from '#content/kata-definition/kata.ts';
import type { Worded } from '#content/kata-files/material.ts';
import { flowingContract } from '#content/source/flowing-contract.ts';
import { languageTraits, type Language } from '#contract/language/languages.ts';
import type { SeenTexts } from '#server/work/attempt/kata-texts.ts';
import { Markdown, renderSections, renderSteps } from '#ui/kata-text/markdown.tsx';
import { promptParts } from '#ui/kata-text/prompt.tsx';
import { textMemo } from '#ui/kata-text/text-memo.ts';
import type { FamilyTexts, RenderedTexts, TextsByLanguage } from './workbench-props.ts';

interface Needs {
  /** Each brings its whole family. */
  languages: readonly unknown[];
  /** The signatures replace the starters. They do so even in overtime, which hides nothing. */
  fromMemory: boolean;
  /** Only practice has steps. */
  inPractice?: boolean;
}

/** A family shares one object, which React sends once. */
export function renderTexts(kata: Kata, seen: SeenTexts, needs: Needs): TextsByLanguage {
  const { languages, fromMemory, inPractice } = needs;
  const shown = seen.kind === 'shown' ? seen : null;
  const starters = shown && !fromMemory ? shown.starters : seen.signatures;
  const textsOf = (family: readonly Language[], first = family[0]!): FamilyTexts => {
    const contract = seen.contracts[first] ?? '';
    const listing = listingOf(first, contract);
    const worded = shown?.inWordsOf(first);
    return {
      rendered: worded ? render(worded, listing, inPractice) : null,
      listing,
      contract,
      starters: Object.fromEntries(family.map((language) => [language, starters[language]])),
    };
  };
  const families = Map.groupBy(kata.languages, (language) => languageTraits[language].family);
  return Object.fromEntries(
    [...families.values()].flatMap((family) => {
      if (!family.some((language) => languages.includes(language))) return [];
      const texts = textsOf(family);
      return family.map((language) => [language, texts]);
    }),
  );
}

const listed = textMemo<ReactNode>();

const listingOf = (language: Language, contract: string): ReactNode =>
  listed(`${language} ${contract}`, () => {
    const code = flowingContract(language, contract);
    // Longer than any run in an own kata's comments, so that none of them can end the block.
    const fence = '~'.repeat(Math.max(3, ...(code.match(/~+/g) ?? []).map(({ length }) => length)) + 1);
    return <Markdown text={`${fence}${languageTraits[language].grammar}\n${code}\n${fence}`} />;
  });

const render = (worded: Worded, contract: ReactNode, inPractice = false): RenderedTexts => ({
  prompt: promptParts(worded.prompt, worded),
  contract,
  hints: renderSections(worded.hints, worded),
  steps: inPractice ? renderSteps(worded.steps, worded) : [],
});
