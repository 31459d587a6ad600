/** Reads a folder's hints and steps, which depend on each other. It trusts neither. Pure. */
import { isDeepStrictEqual } from 'node:util';
import type { Description } from '#contract/folder/description.ts';
import {
  type FolderSteps,
  folderSteps,
  problemsOfSteps,
  withEveryStage,
  withoutLooseSettings,
} from '../kata-files/folder-steps.ts';
import { hintSections } from '../kata-text/hints.ts';
import type { KataText } from '../kata-text/parse-text.ts';
import { isBlank, releasedStarts, type Section, titleText } from '../kata-text/sections.ts';
import { type WrittenStep, writtenSteps } from '../kata-text/steps.ts';
import { excerpt, firstLine } from '../kata-text/tree.ts';
import { FolderError, hintsMax } from './layout.ts';

/**
 * Released versions cut these files by a pattern. If the tree cuts one differently, its mistakes may be new to its
 * author, so they are only `warnings`, and we keep as much of the file as we can.
 */
interface Lenient {
  warnings: string[];
}

/** The lines on which the sections begin. */
const startLines = (sections: readonly Section[]): number[] => sections.map(({ heading }) => firstLine(heading!));

const isCutAsReleased = ({ source }: KataText, sections: readonly Section[]): boolean =>
  isDeepStrictEqual(startLines(sections), releasedStarts(source));

/** Whether released versions read other steps in it, and so judged other checks. */
export const hasOtherSteps = (text: KataText): boolean =>
  !isCutAsReleased(
    text,
    writtenSteps(text).map(({ section }) => section),
  );

const isEmpty = ({ tree }: KataText): boolean => isBlank({ nodes: tree.children });

/** Throws a `FolderError`. */
export function parseHints(text: KataText): Lenient & { hints: Section[] } {
  const hints = hintSections(text);
  if (hints.length === 0 && !isEmpty(text) && isCutAsReleased(text, hints))
    throw new FolderError('hints.md has no hint. Start each one with a heading, as in "## Count per node".');
  if (hints.length <= hintsMax) return { hints, warnings: [] };
  const problem = `hints.md has ${hints.length} hints. Keep at most ${hintsMax}.`;
  const released = hintSections(text, releasedStarts(text.source));
  if (released.length === 0 || released.length > hintsMax) throw new FolderError(problem);
  return { hints: released, warnings: [`${problem} Until then, only a line that starts with "## " begins one.`] };
}

/** Throws a `FolderError`. */
export function parseSteps(text: KataText, hintsText: () => KataText, description: Description): Lenient & FolderSteps {
  if (isEmpty(text)) return { ...folderSteps([], description), warnings: [] };
  const { hints } = parseHints(hintsText());
  const written = writtenSteps(text);
  const problems = problemsOfSteps(written, description, hints.length);
  if (problems.length === 0)
    return { ...folderSteps(written, description), warnings: movedHints(written, hintsText(), hints) };

  if (!hasOtherSteps(text) && isCutAsReleased(hintsText(), hints)) throw new FolderError(...problems);
  const usable = [written, writtenSteps(text, releasedStarts(text.source))]
    .filter((steps) => steps.length > 0)
    .map((steps) => withEveryStage(withoutLooseSettings(steps, hints.length), description))
    .find((steps) => problemsOfSteps(steps, description, hints.length).length === 0);
  const warnings = usable ? problems : [...problems, 'Learners get no steps until you mend that.'];
  return { ...folderSteps(usable ?? [], description), warnings };
}

/** An author may have counted a hint that is commented out, as released versions did. */
function movedHints(steps: readonly WrittenStep[], { source }: KataText, hints: readonly Section[]): string[] {
  const released = releasedStarts(source);
  const starts = startLines(hints);
  return steps.flatMap(({ settings }, index) => {
    const hint = Number(settings.get('hint') ?? 0);
    if (hint === 0 || hint > released.length || released[hint - 1] === starts[hint - 1]) return [];
    const title = excerpt(titleText(hints[hint - 1]!));
    return `steps.md, step ${index + 1}: its hint ${hint} is “${title}”. Headings in comments and code do not count, so check that you mean this one.`;
  });
}
