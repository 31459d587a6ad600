/** Records an answer to a vignette once, and only then reveals what the vignette shows. */
import { z } from 'zod';
import { conceptId, type ConceptId } from '#content/concepts/concept-ids.ts';
import { judgeSpotting } from '#content/spotting/judge-spotting.ts';
import { nextReturn, nextStories, type SpottingAnswer } from '#content/spotting/next-stories.ts';
import type { SpottingStory } from '#content/spotting/stories/story.ts';
import { findStory } from '#content/spotting/stories/stories.ts';
import { now } from '#domain/clock.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import type { Actor } from '../session/actor.ts';
import { database } from '../database.ts';
import { answerJson } from '../request/json-action.ts';
import type { Refused } from '../refusal.ts';
import { listAnswers } from './queries.ts';

export interface SpottingResult {
  kind: 'answered';
  /** Whether an earlier answer counts instead, because the question was answered twice or from two tabs. */
  earlier: boolean;
  right: boolean;
  picked: ConceptId[];
  /** The concepts that the vignette shows. */
  shown: ConceptId[];
  /** Why it shows them. */
  why: string;
  /** Why each wrongly picked concept does not apply. */
  wrong: { id: ConceptId; why: string }[];
  /** Other tempting answers, and what each gets wrong. */
  tempting: { id: ConceptId; why: string }[];
  /** When it will be asked again, in ms since 1970. */
  againAt: number | null;
}

export type Answered = SpottingResult | Refused;

const answerSchema = z.object({
  vignette: z.string().max(100),
  picked: z
    .array(conceptId)
    .max(15)
    .transform((ids) => [...new Set(ids)]),
});

/** Takes one answer each time a question is due. A repeat gets the first answer's result. `given` may be anything. */
export const answerVignette = (learner: Actor | null, given: unknown): Promise<Answered> =>
  answerJson(
    {
      schema: answerSchema,
      invalid: 'Invalid answer.',
      find: { subject: (_learner, { vignette }) => findStory(vignette), orSay: 'Story not found.' },
      may: (_learner, { picked }, vignette) => mayPick(vignette, picked),
      limit: 'spottings',
      act: (learner, { picked }, vignette) => recordAnswer(learner, vignette, picked),
    },
    learner,
    given,
  );

function mayPick({ concepts }: SpottingStory, picked: readonly ConceptId[]): Decision {
  if (picked.length === 0) return denied('Select a concept first.');
  if (picked.length <= concepts.length) return allowed;
  return denied(`Select only ${concepts.length === 1 ? 'one concept' : 'two concepts'}.`);
}

function recordAnswer(learner: Actor, vignette: SpottingStory, picked: ConceptId[]): Promise<Answered> {
  return database().$transaction(async (transaction) => {
    // The lock serialises two tabs that answer at once, so the second finds the first one's answer.
    await transaction.$queryRaw`select id from "Account" where id = ${learner.id}::uuid for update`;
    const answers = await listAnswers(learner, transaction);
    const at = now();
    if (!nextStories(answers, at.getTime()).some(({ id }) => id === vignette.id)) {
      const before = answers.findLast((answer) => answer.vignette === vignette.id)!;
      return resultOf(vignette, before.picked, answers, at.getTime(), true);
    }
    const { right } = judgeSpotting(vignette, picked);
    const answer = { vignette: vignette.id, picked, right };
    await transaction.spotting.create({ data: { ...answer, accountId: learner.id, answeredAt: at } });
    return resultOf(vignette, picked, [...answers, { ...answer, answeredAt: at.getTime() }], at.getTime(), false);
  });
}

function resultOf(
  vignette: SpottingStory,
  given: readonly string[],
  answers: readonly SpottingAnswer[],
  at: number,
  earlier: boolean,
): SpottingResult {
  const { right, wrong } = judgeSpotting(vignette, given);
  const isConcept = (id: string): id is ConceptId => conceptId.safeParse(id).success;
  const own = answers.filter((answer) => answer.vignette === vignette.id);
  return {
    kind: 'answered',
    earlier,
    right,
    picked: given.filter(isConcept),
    shown: [...vignette.concepts],
    why: vignette.why,
    wrong: wrong.flatMap(({ id, why }) => (isConcept(id) ? [{ id, why }] : [])),
    tempting: vignette.tempting.filter(({ id }) => !given.includes(id)).map(({ id, why }) => ({ id, why })),
    againAt: nextReturn(own, at) ?? null,
  };
}
