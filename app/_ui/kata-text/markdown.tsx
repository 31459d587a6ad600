/** Renders a kata's texts on the server, so that their markers and comments never reach a browser. */
import type { ReactElement } from 'react';
import { remembered } from '#content/course/remembered.ts';
import type { LessonStep, Material } from '#content/kata-files/material.ts';
import { plainSetting } from '#content/kata-files/worded.ts';
import { pageHtml, type Setting } from '#content/kata-text/page-html.ts';
import { parseOurText } from '#content/kata-text/parse-text.ts';
import { type Piece, wholePiece } from '#content/kata-text/pieces.ts';
import { type Section, wholeText } from '#content/kata-text/sections.ts';
import { stepPieces } from '#content/kata-text/steps.ts';
import { textMemo } from './text-memo.ts';
import { toElements } from './to-elements.tsx';

const renderPieces = (pieces: readonly Piece[], setting: Setting): ReactElement[] =>
  pageHtml(pieces, setting).roots.map((root, index) => toElements(root, pieces[index]!.section, index));

/** Colouring and typesetting a kata's texts costs more than the rest of its page, so each is done once per language. */
export function oncePerSetting<Texts extends object, Made>(make: (texts: Texts, setting: Setting) => Made) {
  const madeFor = remembered((_texts: Texts) => new WeakMap<object, Made>());
  return (texts: Texts, setting: Setting): Made => {
    const made = madeFor(texts);
    if (!made.has(setting.spelling)) made.set(setting.spelling, make(texts, setting));
    return made.get(setting.spelling)!;
  };
}

/** Each with its heading, as hints have one. */
export const renderSections = oncePerSetting((sections: readonly Section[], setting) =>
  renderPieces(sections.map(wholePiece), setting),
);

/** Undefined if the kata has no opening.md. It comes before the choice of a language. */
export const renderOpeningText = ({ openingText, pictures }: Material): ReactElement | undefined =>
  renderSections(openingText, { ...plainSetting, pictures })[0];

export const renderSteps = oncePerSetting((steps: readonly LessonStep[], setting) => {
  const pieces = steps.map(stepPieces);
  const elements = renderPieces(
    pieces.flatMap(({ look, recipe }) => (look ? [look, ...recipe] : recipe)),
    setting,
  );
  return steps.map(({ title, hint }, index) => {
    const { look, recipe } = pieces[index]!;
    return { title, hint, look: look && elements.shift(), body: elements.splice(0, recipe.length) };
  });
});

const rendered = textMemo<ReactElement>();

/** For a text of our own. */
export const Markdown = ({ text }: { text: string }): ReactElement =>
  rendered(text, () => renderSections([wholeText(parseOurText(text))], plainSetting)[0]!);
