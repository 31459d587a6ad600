/** A version's hints and steps as we number them, and as the fifth release did. Pure. */
import { releasedStarts, type Section, titleText } from '../kata-text/sections.ts';
import { lineEnds, sourceIn } from '../kata-text/parse-text.ts';
import { isComment, withoutComments } from '../kata-text/tree.ts';
import type { FolderFiles } from './layout.ts';
import { parseWithoutMutants } from './parse-folder.ts';
import { hintMoves, type HintMoves, type Outline, type OutlinedStep } from './renumber.ts';

/** Throws a `FolderError`. */
export function outline(files: FolderFiles): Outline {
  const { hints, steps } = parseWithoutMutants(files);
  return {
    hints: hints.map((hint) => ({ title: titleText(hint), text: bodyText(hint) })),
    steps: steps.map(({ title, stage, sections }) => ({ title, stage, text: sections.map(bodyText).join('\n\n') })),
  };
}

const bodyText = ({ text, nodes }: Section): string =>
  nodes.flatMap((node) => (isComment(node) ? [] : sourceIn(text.source, node))).join('\n\n');

/** That release took a step's stage from the comment below its heading, which therefore has one. */
export function releasedSteps(files: FolderFiles): OutlinedStep[] {
  const markdown = (files.get('steps.md') ?? '').replace(/^\uFEFF/, '');
  const lines = markdown.split(lineEnds);
  return releasedStarts(markdown).map((start, index, starts) => {
    const [heading, ...body] = lines.slice(start - 1, (starts[index + 1] ?? Infinity) - 1);
    const written = body.join('\n');
    return {
      title: heading!.slice('## '.length).trim(),
      stage: /stage\s*:\s*(\w+(?:-\w+)*)/.exec(written)?.[1] ?? '',
      text: withoutComments(written).trim(),
    };
  });
}

/** Each released hint becomes the one that shows its heading now. If none does, it is withdrawn. Throws a `FolderError`. */
export function releasedHintMoves(files: FolderFiles): HintMoves {
  const { hints } = parseWithoutMutants(files);
  const starts = releasedStarts(files.get('hints.md') ?? '');
  return hintMoves(
    starts.map((line) => hints.findIndex((hint) => showsLine(hint, line))),
    hints.length,
  );
}

function showsLine({ text, heading, nodes }: Section, line: number): boolean {
  const lines = text.source.split('\n');
  const offset = lines.slice(0, line - 1).reduce((sum, { length }) => sum + length + 1, 0);
  const node = [heading!, ...nodes].find(
    ({ position }) => position!.start.offset! <= offset && offset < position!.end.offset!,
  );
  return node !== undefined && (node.type !== 'html' || withoutComments(node.value).includes(lines[line - 1]!));
}
