/** Shows a folder's texts as a kata's page does, and proofreads them as its check does. */
import type { ReactNode } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { proofread } from '#content/folder-files/check/proofread.ts';
import { parseFolder } from '#content/folder-files/parse-folder.ts';
import { folderMaterial, withPictures } from '#content/kata-files/material.ts';
import type { PictureList } from '#contract/folder/pictures.ts';
import type { Language } from '#contract/language/languages.ts';
import { zebraFolder } from '#domain/kata/testing/own-kata.ts';
import { PromptView } from '#ui/prompt/prompt-view.tsx';
import { renderSections, renderSteps } from '../markdown.tsx';
import { promptParts } from '../prompt.tsx';

const markup = (node: ReactNode): string => renderToStaticMarkup(node);

/** `written` replaces some of the counter's files. */
export function shownFolder(
  written: Record<string, string>,
  language: Language = 'python',
  pictures: PictureList = {},
) {
  const files = zebraFolder({}, written);
  const texts = withPictures(folderMaterial(parseFolder(files)), 'own-1', pictures).textsIn(language);
  const parts = promptParts(texts.prompt, texts);
  return {
    page: markup(<PromptView parts={parts} />),
    /** Without our fine print. */
    task: parts.short.map(({ title, body }) => (title ? `<h2>${markup(title)}</h2>` : '') + markup(body)).join(''),
    hints: renderSections(texts.hints, texts).map(markup),
    steps: renderSteps(texts.steps, texts).map((step) => ({
      ...step,
      look: markup(step.look),
      body: markup(step.body),
    })),
    notes: proofread(files, pictures).flatMap(({ text, details }) => (details.length > 0 ? details : text)),
  };
}
