/** The stages on a learner's sheet, in the words of the language that they last used for each kata. */
import type { Measured } from '#content/course/measure.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { stagesIn, type StageNames } from '#content/kata-files/material.ts';
import type { SubmissionItem } from '#content/standing/work.ts';
import type { KnownKatas } from '#domain/kata/known-katas.ts';
import { readMaterial } from '#domain/kata/read-material.ts';
import { database } from '#server/database.ts';
import { stageIn } from '../board/learner-row.ts';

/** The stage that a learner has reached in a kata. `number` counts from 1. */
export interface KataStage {
  kata: string;
  kataTitle: string;
  title: string;
  number: number;
  of: number;
}

/** By slug, in the katas' order. */
export type TodaysStages = ReadonlyMap<string, { kata: Kata; stages: StageNames }>;

/** Only those of the katas in `submitted`, which is oldest first. */
export async function readTodaysStages(katas: KnownKatas, submitted: readonly SubmissionItem[]): Promise<TodaysStages> {
  const languages = new Map(submitted.map(({ kata, language }) => [kata, language]));
  const read = async (kata: Kata) =>
    [kata.slug, { kata, stages: stagesIn(await readMaterial(database(), kata), languages.get(kata.slug)) }] as const;
  return new Map(await Promise.all(katas.all.filter(({ slug }) => languages.has(slug)).map(read)));
}

/** Without the katas that they have passed. */
export const stagesOf = (learner: Measured, today: TodaysStages): KataStage[] =>
  [...today.values()].flatMap(({ kata: { slug, shortTitle }, stages }) => {
    const index = stageIn(slug, learner, stages);
    if (typeof index !== 'number') return [];
    return { kata: slug, kataTitle: shortTitle, title: stages[index]!.title, number: index + 1, of: stages.length };
  });
