/** Finds a writing's rubric. Server only: app/_server/work/writing/policy.ts decides who sees it, and when. */
import { rubrics } from '#content/generated/rubric-key.ts';
import type { Rubric, Rubrics } from '#content/prose/rubric.ts';
import type { WritingKind } from './texts.ts';

interface Writing {
  kind: WritingKind;
  kata: string;
  incident: string | null;
}

const rubricsByKata = new Map<string, Rubrics>(rubrics);

/** Throws if the kata or the incident has left the catalogue. That is our fault, not the writer's. */
export function rubricOf(writing: Writing): Rubric {
  const rubric = findRubric(writing);
  if (rubric === undefined)
    throw new Error(`There is no key for ${writing.kind} of ${writing.incident ?? writing.kata}.`);
  return rubric;
}

export function findRubric({ kind, kata, incident }: Writing): Rubric | undefined {
  const own = rubricsByKata.get(kata);
  switch (kind) {
    case 'argument':
    case 'explanation':
      return own?.[kind];
    case 'analysis':
      return incident === null ? undefined : own?.analysis?.(incident);
  }
}
