/** Our katas and concepts as destinations. "Go to" loads this file when it opens, so that no page carries it. */
import { glossary, glossaryEntry } from '#content/concepts/glossary.ts';
import { kataNames } from '#content/generated/kata-names.ts';
import { trackTitles } from '#contract/folder/tracks.ts';
import type { Destination } from './destinations.ts';

export const subjects: readonly Destination[] = [
  ...kataNames.map(({ slug, title, shortTitle, concepts, track }) => ({
    title,
    kind: 'Kata',
    href: `/katas/${slug}`,
    track: trackTitles[track],
    keywords: [
      slug,
      shortTitle,
      ...concepts.map((id) => glossaryEntry(id).name),
      ...glossary.flatMap(({ startWith, keywords = [] }) => (startWith === slug ? keywords : [])),
    ],
  })),
  ...glossary.map(({ id, name, keywords = [] }) => ({
    title: name,
    kind: 'Concept',
    href: `/concepts/${id}`,
    keywords,
  })),
];
