/** Renders a kata's prompt, contract and hints in the words of the languages that a page needs. */
import { textsIn, type KataTexts } from '../../../../content/kata-files/read-kata.ts';
import type { Kata } from '../../../../content/kata.ts';
import { languageRecords, type Language } from '../../../../contract/languages.ts';
import { Markdown } from './markdown.tsx';
import { promptParts } from './prompt.tsx';
import type { RenderedTexts, WorkbenchProps } from './workbench-props.ts';

/** Covers the family of each `wanted` language. A family shares one object, which React sends once. */
export function renderTexts(kata: Kata, texts: KataTexts, wanted: readonly unknown[]): WorkbenchProps['texts'] {
  const families = Map.groupBy(kata.languages, (language) => languageRecords[language].family);
  return Object.fromEntries(
    [...families.values()].flatMap((family) => {
      if (!family.some((language) => wanted.includes(language))) return [];
      const rendered = render({ ...texts, ...textsIn(family[0]!, kata.slug, texts) }, family[0]!);
      return family.map((language) => [language, rendered]);
    }),
  );
}

const render = ({ prompt, contracts, hints }: KataTexts, language: Language): RenderedTexts => ({
  prompt: promptParts(prompt),
  contract: <Markdown text={`~~~~${languageRecords[language].grammar}\n${contracts[language]}\n~~~~`} />,
  hints: hints.map((hint, index) => <Markdown key={index} text={hint} />),
});
