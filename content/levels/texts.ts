/** A level's program, and what a player reads before and after a win. */
import { structuredPatch } from 'diff';
import type { Lesson, PlayableLevel } from '#contract/game/level.ts';
import type { Level, LevelSet } from './level.ts';

export const wrongProgram = ({ program }: LevelSet, { edits }: Level): string =>
  edits.reduce((source, { right, wrong }) => source.replace(right, () => wrong), program);

export function playableLevelOf(set: LevelSet, level: Level): PlayableLevel {
  const { goal, setup, excerpt, hints } = level;
  const source = wrongProgram(set, level);
  const from = source.split('\n').findIndex((line) => line.includes(excerpt.from)) + 1;
  return {
    goal,
    setup,
    source,
    excerpt: { from, to: from + excerpt.lines - 1, note: excerpt.note },
    hints: [...hints],
  };
}

export function lessonOf(set: LevelSet, level: Level): Lesson {
  const { hunks } = structuredPatch('', '', wrongProgram(set, level), set.program, '', '', { context: 2 });
  const fix = hunks.flatMap(({ oldStart, lines }) => {
    let line = oldStart;
    return lines.map((signed): Lesson['fix'][number] => {
      const text = signed.slice(1);
      if (signed.startsWith('+')) return { kind: 'added', text };
      return { kind: signed.startsWith('-') ? 'removed' : 'kept', line: line++, text };
    });
  });
  return { bug: level.bug, text: level.text, faulty: faultyIn(fix), fix };
}

/** A missing line cannot be marked. For a guard, the line that it should protect is; otherwise, the one before. */
function faultyIn(fix: Lesson['fix']): number[] {
  const removed = fix.flatMap((one) => (one.kind === 'removed' ? one.line : []));
  if (removed.length > 0) return removed;
  return fix.flatMap((one, index) => {
    const next = fix[index + 1];
    if (one.kind === 'added' || next?.kind !== 'added') return [];
    return next.text.trimStart().startsWith('if ') ? one.line + 1 : one.line;
  });
}
