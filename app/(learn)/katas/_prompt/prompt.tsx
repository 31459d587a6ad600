/** Renders a prompt's sections and folds on the server, so that its markers never reach a browser. */
import { rulesIn } from '#content/kata-files/markers.ts';
import { outlineOf, type Section } from '#content/kata-files/prompt-outline.ts';
import type { PromptParts } from '#ui/prompt/prompt-view.tsx';
import { Markdown } from './markdown.tsx';

/** Prompts are ours and few, so each is parsed once. */
const known = new Map<string, PromptParts>();

export function promptParts(text: string): PromptParts {
  const parts = known.get(text) ?? render(text);
  known.set(text, parts);
  return parts;
}

function render(prompt: string): PromptParts {
  const { title, short, folds } = outlineOf(prompt);
  const linked = new Set<string>();
  const bodyOf = ({ text }: Section) => {
    const anchors = rulesIn(text).filter((rule) => !linked.has(rule));
    for (const rule of anchors) linked.add(rule);
    return <Markdown text={text} anchors={anchors} />;
  };
  return {
    title,
    // The folds take their anchors first, because the fine print states a rule more exactly.
    folds: folds.map((fold) => ({ title: fold.title, inside: fold.inside, body: bodyOf(fold) })),
    short: short.map((section) => ({ title: section.title, body: bodyOf(section) })),
  };
}
