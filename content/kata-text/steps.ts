/** Reads a steps.md, which tells a learner in practice what to write next. Pure. */
import type { RootContent } from 'mdast';
import type { KataText } from './parse-text.ts';
import { cutText, hasHashes, type Section, titleText } from './sections.ts';
import { firstLine, matchComments } from './tree.ts';

export interface LessonStep {
  /** Code is in backticks. */
  title: string;
  /** The id of its stage. */
  stage: string;
  /** The hint that helps with it, counted from 1. */
  hint: number | null;
  /** Its family's text, if there is one, and then its own. */
  sections: Section[];
}

export interface WrittenStep {
  title: string;
  section: Section;
  /** From the comment below its heading: `<!-- stage: calm; hint: 2 -->`. */
  settings: ReadonlyMap<string, string>;
}

/**
 * One step per `##` heading. A `#` is the file's title, unless a stage follows it. With `lines`, headings on other
 * lines stay inside their steps.
 */
export const writtenSteps = (text: KataText, lines?: readonly number[]): WrittenStep[] =>
  cutText(text, (heading, next) => {
    const isStep =
      heading.depth === 2 ? hasHashes(text, heading) : heading.depth === 1 && settingsIn(next).has('stage');
    return isStep && (lines?.includes(firstLine(heading)) ?? true);
  })
    .slice(1)
    .map((section) => ({ title: titleText(section), section, settings: settingsIn(section.nodes[0]) }));

/** Empty unless the node is a comment. */
export function settingsIn(node: RootContent | undefined): Map<string, string> {
  const [comment] = node?.type === 'html' ? matchComments(node.value.trim()) : [];
  const pairs = (comment?.index === 0 ? comment[0].slice('<!--'.length, -'-->'.length) : '')
    .split(';')
    .filter((pair) => pair.trim() !== '')
    .map((pair): [string, string] => {
      const [name = '', ...value] = pair.split(':');
      return [name.trim(), value.join(':').trim()];
    });
  return new Map(pairs);
}

/** A step's own text follows that of its family's step with the same title, if there is one. */
export const lessonSteps = (own: readonly WrittenStep[], family: readonly WrittenStep[] = []): LessonStep[] =>
  own.map(({ title, section, settings }) => {
    const shared = family.find((step) => step.title === title);
    const settingOf = (name: string): string | undefined => settings.get(name) ?? shared?.settings.get(name);
    return {
      title,
      stage: settingOf('stage') ?? '',
      hint: Number(settingOf('hint')) || null,
      sections: shared ? [shared.section, section] : [section],
    };
  });
