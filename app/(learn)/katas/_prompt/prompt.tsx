/** Renders a prompt's sections and folds on the server, so that its markers never reach a browser. */
import { rulesIn } from '#content/kata-files/markers.ts';
import { outlineOf, type Outline, type Section } from '#content/kata-files/prompt-outline.ts';
import type { PromptParts } from '#ui/prompt/prompt-view.tsx';
import { Markdown } from './markdown.tsx';
import { textMemo } from './text-memo.ts';
import { isCheapToParse } from './untrusted.tsx';

const parsed = textMemo<PromptParts>();

/** `untrusted` is set for a cohort's own kata. */
export const promptParts = (text: string, untrusted = false): PromptParts =>
  parsed(`${untrusted} ${text}`, () => render(untrusted ? untrustedOutline(text) : outlineOf(text), untrusted));

/** Each is rendered by itself, at a fixed cost. */
const sectionsMax = 60;

/** Reads our fine print apart, so that nothing that the author has left open, such as a code block, can swallow it. */
function untrustedOutline(prompt: string): Outline {
  const cut = prompt.lastIndexOf('\n## Fine print\n');
  const written = prompt.slice(0, cut);
  const { folds } = outlineOf(prompt.slice(cut));
  const outline = isCheapToParse(written) ? outlineOf(written) : null;
  if (outline && outline.short.length + outline.folds.length <= sectionsMax)
    return { ...outline, folds: [...outline.folds, ...folds] };
  const [heading = ''] = written.split('\n', 1);
  return {
    title: heading.slice('# '.length),
    short: [{ title: '', text: written.slice(heading.length).trim() }],
    folds,
  };
}

function render({ title, short, folds }: Outline, untrusted: boolean): PromptParts {
  const linked = new Set<string>();
  const bodyOf = ({ text }: Section) => {
    const anchors = rulesIn(text).filter((rule) => !linked.has(rule));
    for (const rule of anchors) linked.add(rule);
    return <Markdown text={text} anchors={anchors} untrusted={untrusted} />;
  };
  return {
    title,
    // The folds take their anchors first, because the fine print states a rule more exactly.
    folds: folds.map((fold) => ({ title: fold.title, inside: fold.inside, body: bodyOf(fold) })),
    short: short.map((section) => ({ title: section.title, body: bodyOf(section) })),
  };
}
