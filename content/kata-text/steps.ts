/** Reads a steps.md, which tells a learner in practice what to write next. Pure. */
import type { Heading, Paragraph, RootContent } from 'mdast';
import { type KataText, sourceIn } from './parse-text.ts';
import { bodyPiece, type Piece } from './pieces.ts';
import { cutText, hasHashes, isBlank, type Section, titleText } from './sections.ts';
import { firstLine, isComment } from './tree.ts';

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
  hasText: boolean;
}

/**
 * One step per `##` heading. A `#` is the file's title, unless a stage follows it. With `lines`, headings on other
 * lines stay inside their steps.
 */
export function writtenSteps(text: KataText, lines?: readonly number[]): WrittenStep[] {
  const below = (heading: Heading, next?: Heading | null): string =>
    text.source.slice(heading.position!.end.offset, next?.position!.start.offset).trim();
  const [, ...sections] = cutText(text, (heading, next) => {
    const hasStage = next !== undefined && settingsIn(sourceIn(text.source, next)).has('stage');
    const isStep = heading.depth === 2 ? hasHashes(text, heading) : heading.depth === 1 && hasStage;
    return isStep && (lines?.includes(firstLine(heading)) ?? true);
  });
  return sections.map((section, index) => {
    const written = below(section.heading!, sections[index + 1]?.heading);
    return {
      title: titleText(section),
      section: { ...section, nodes: withoutIndentedComment(section.nodes) },
      settings: settingsIn(written),
      hasText: written.replace(firstComment, '') !== '',
    };
  });
}

const firstComment = /^\s*<!--(.*?)-->/s;

/** Four spaces make the settings a block of code. */
function withoutIndentedComment([first, ...others]: readonly RootContent[]): RootContent[] {
  if (first?.type !== 'code' || first.lang || !settingsIn(first.value).has('stage'))
    return first ? [first, ...others] : [];
  const value = first.value.replace(firstComment, '').trim();
  return value === '' ? others : [{ ...first, value }, ...others];
}

/** From the comment with which `markdown` begins, if it does. */
export function settingsIn(markdown: string): Map<string, string> {
  const pairs = (firstComment.exec(markdown)?.[1] ?? '')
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

export const isLookMarker = (comment: string): boolean => /^<!--\s*look\s*-->$/.test(comment.trim());

/** A step's first paragraph, if `<!-- look -->` ends it or follows on a line of its own. */
export function findLook({ nodes }: Pick<Section, 'nodes'>): Paragraph | undefined {
  const index = nodes.findIndex((node) => !isComment(node));
  const first = nodes[index];
  if (first?.type !== 'paragraph') return undefined;
  const ends = [first.children.at(-1), nodes[index + 1]];
  return ends.some((node) => node?.type === 'html' && isLookMarker(node.value)) ? first : undefined;
}

/**
 * Separates the sentence on what to look at in a step's opening failure from its recipe, which says what to write. A
 * kata's own sentence replaces its family's. If a step has nothing else, that sentence is its recipe.
 */
export function stepPieces({ sections }: LessonStep): { look?: Piece; recipe: Piece[] } {
  const looks = sections.map(findLook);
  const recipe = sections.map((section, index) => ({
    section,
    nodes: section.nodes.filter((node) => node !== looks[index]),
  }));
  const last = looks.findLastIndex((look) => look !== undefined);
  if (last === -1 || recipe.every(isBlank)) return { recipe: sections.map(bodyPiece) };
  // The footnotes that it cites follow the recipe.
  const look = { section: { ...sections[last]!, footnotes: [] }, nodes: [looks[last]!] };
  return { look, recipe: recipe.filter((piece) => !isBlank(piece)) };
}
