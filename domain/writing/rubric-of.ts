/** Finds a writing's rubric. Server only: app/_server/work/writing/policy.ts decides who sees it, and when. */
import { analysisRubric } from '#content/katas/outage-postmortem/analysis-key.ts';
import { kata as postmortem } from '#content/katas/outage-postmortem/kata.ts';
import { rubrics } from '#content/prose/generated/keys/rubrics.ts';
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
  switch (kind) {
    case 'argument':
    case 'explanation':
      return rubricsByKata.get(kata)?.[kind];
    case 'analysis':
      return kata === postmortem.slug && incident !== null ? analysisRubric(incident) : undefined;
  }
}
