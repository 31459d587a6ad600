/** The parts of a section that a page shows in different places. Pure. */
import type { RootContent } from 'mdast';
import type { Section } from './sections.ts';

export interface Piece {
  section: Section;
  nodes: readonly RootContent[];
}

export const bodyPiece = (section: Section): Piece => ({ section, nodes: section.nodes });

export const wholePiece = (section: Section): Piece => ({
  section,
  nodes: section.heading ? [section.heading, ...section.nodes] : section.nodes,
});

/** The footnotes that it cites follow the body. */
export const headingPiece = (section: Section): Piece => ({
  section: { ...section, footnotes: [] },
  nodes: section.heading ? [section.heading] : [],
});
