/** A kata's texts one after another, made by the code that makes them for learners. */
import type { ReactNode } from 'react';
import { renderOpeningText, renderSections, renderSteps } from '#ui/kata-text/markdown.tsx';
import { promptParts } from '#ui/kata-text/prompt.tsx';
import type { Material } from '#content/kata-files/material.ts';
import type { TextFile } from '#contract/folder/pictures.ts';
import type { Language } from '#contract/language/languages.ts';
import { PromptView } from '#ui/prompt/prompt-view.tsx';
import { AuthorText } from '#ui/text/with-code.tsx';
import { textId, textNames } from './text-links.tsx';

export function LearnersTexts({ material, language }: { material: Material; language: Language }) {
  const texts = material.textsIn(language);
  const opening = renderOpeningText(material);
  const hints = renderSections(texts.hints, texts);
  const steps = renderSteps(texts.steps, texts);
  return (
    <>
      <Text file="prompt.md">
        <PromptView parts={promptParts(texts.prompt, texts)} />
      </Text>
      {opening && (
        <Text file="opening.md">
          <div className="prose">{opening}</div>
        </Text>
      )}
      {hints.length > 0 && (
        <Text file="hints.md">
          {hints.map((hint, index) => (
            <div key={index} className="prompt-part">
              <p className="mb-2 text-12 text-ink-3">Hint {index + 1}</p>
              <div className="prose prose-close">{hint}</div>
            </div>
          ))}
        </Text>
      )}
      {steps.length > 0 && (
        <Text file="steps.md">
          {steps.map(({ title, body }, index) => (
            <div key={index} className="prompt-part">
              <p className="mb-2 text-12 text-ink-3">Step {index + 1}</p>
              <h3>
                <AuthorText>{title}</AuthorText>
              </h3>
              <div className="prose prose-close">{body}</div>
            </div>
          ))}
        </Text>
      )}
    </>
  );
}

const Text = ({ file, children }: { file: TextFile; children: ReactNode }) => (
  <section id={textId(file)} className="mt-8 scroll-mt-48">
    <h2 className="side-head">{textNames[file]}</h2>
    <div className="mt-4 max-w-[38rem] wrap-break-word">{children}</div>
  </section>
);
