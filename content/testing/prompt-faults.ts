/** Checks a prompt's form, and that its promises, the suite's rules and the hints match one another. Pure. */
import type { Worded } from '../kata-files/material.ts';
import { blocksIn, commentsIn, markedRules } from '../kata-text/markers.ts';
import { foldTitle, type Outline } from '../kata-text/prompt-outline.ts';
import type { Section } from '../kata-text/sections.ts';
import { plainText } from '../kata-text/tree.ts';
import { countWords } from '../prose/prose.ts';

/** Aim for 300. The example does not count. */
const shortWordsMax = 350;

/** The words that a reader sees of the sections, without their headings. */
export const sectionsText = (sections: readonly Section[]): string =>
  sections.flatMap(({ nodes }) => nodes.map(plainText)).join('\n');

const titled = (section: Section) => ({ ...section, ...foldTitle(section) });

/** One sentence per fault. `rules` are the ids of all the kata's rules, static and bonus too. */
export function promptFaults({ prompt, hints }: Worded, rules: readonly string[]): string[] {
  const stated = [...prompt.short, ...prompt.folds].flatMap((section) => section.rules);
  const helped = hints.flatMap((section) => section.rules);
  const unknown = [...new Set([...stated, ...helped])].filter((rule) => !rules.includes(rule));
  return [
    ...formFaults(prompt),
    ...markerFaults(prompt),
    ...unknown.map((rule) => `A marker names ${rule}, which is not a rule of this kata.`),
    ...rules.filter((rule) => !stated.includes(rule)).map((rule) => `The prompt does not state ${rule}.`),
    ...rules.filter((rule) => !helped.includes(rule)).map((rule) => `No hint helps with ${rule}.`),
  ];
}

function formFaults({ title, ...outline }: Outline): string[] {
  const short = outline.short.map(titled);
  const folds = outline.folds.map(titled);
  const told = short.filter((section) => section.title !== 'Example');
  const words = countWords(sectionsText(told));
  const demands: [met: boolean, fault: string][] = [
    [title !== '', 'The prompt has no title.'],
    [
      [...short, ...folds].every((section) => section.title !== ''),
      'Text stands directly under the title or “Fine print”.',
    ],
    [short[0]?.title === 'Task', 'The first section is not “Task”.'],
    [short.length - told.length === 1 && short.at(-1)?.title === 'Example', 'The short part must end in one example.'],
    [words <= shortWordsMax, `The short part has ${words} words without its example, and may have ${shortWordsMax}.`],
    [/sources/i.test(folds.at(-1)?.title ?? ''), 'The last fold does not hold the sources.'],
    [folds.every(({ inside }) => inside !== ''), 'A fold’s heading does not say what is inside.'],
  ];
  return demands.flatMap(([met, fault]) => (met ? [] : fault));
}

function markerFaults({ short, folds }: Outline): string[] {
  return [...short, ...folds].map(titled).flatMap((section) => {
    const blocks = blocksIn({ type: 'root', children: section.nodes });
    // The last fold may state a bonus in a paragraph, above its list of sources.
    const isFree = (inList: boolean) =>
      section.title === 'Example' || (section.heading === folds.at(-1)?.heading && inList);
    const bare = blocks
      .filter(({ marker, parent }) => marker === null && !isFree(parent.type === 'listItem'))
      .map(({ node }) => plainText(node).trim())
      .filter((text) => !text.endsWith(':'));
    const stray = commentsIn(section.nodes).length > blocks.filter(({ marker }) => marker !== null).length;
    const judged = section.title === 'Example' && blocks.some(({ marker }) => markedRules(marker).length > 0);
    return [
      ...bare.map((text) => `“${text.slice(0, 60)}” has no marker.`),
      ...(stray ? [`A comment in “${section.title}” is not a marker at the end of a block.`] : []),
      ...(judged ? ['The example states a rule.'] : []),
    ];
  });
}
