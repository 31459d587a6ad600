/** How a check's report begins: with what it read of the folder, and what it ignored. Pure. */
import { type PictureList, shownPictures } from '#contract/folder/pictures.ts';
import type { FileRemarks, ReportLine } from '#contract/folder/task.ts';
import { counted } from '#contract/text/counted.ts';
import { withAnd } from '#contract/text/lists.ts';
import { isBlank } from '../../kata-text/sections.ts';
import type { WholeKata } from '../parse-folder.ts';

export function openingLines(kata: WholeKata, pictures: PictureList, remarks: FileRemarks): ReportLine[] {
  const shown = new Set(shownPictures(pictures).map(([, { hash }]) => hash));
  const counts = {
    step: kata.steps.length,
    hint: kata.hints.length,
    picture: shown.size,
    solution: kata.solutions.length,
    starter: kata.starters.length,
    mutant: kata.mutants.length,
    cheat: kata.cheats.length,
  };
  const parts = [
    'the task',
    ...(isBlank({ nodes: kata.opening.tree.children }) ? [] : ['the opening']),
    ...Object.entries(counts).flatMap(([noun, count]) => (count > 0 ? counted(count, noun) : [])),
  ];
  return [{ mark: 'good', text: `Read: ${withAnd(parts)}.`, details: [] }, ...remarks.lines];
}
