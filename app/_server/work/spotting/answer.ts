/** Records an answer to a story once, and only then reveals what the story shows. */
import { z } from 'zod';
import { conceptId, type ConceptId } from '#content/concepts/concept.ts';
import { judgeSpotting } from '#content/spotting/judge-spotting.ts';
import { nextReturn, nextStories, type SpottingAnswer } from '#content/spotting/next-stories.ts';
import { findStory } from '#content/spotting/stories/stories.ts';
import type { SpottingStory } from '#content/spotting/stories/story.ts';
import { now } from '#domain/clock.ts';
import { allowed, denied, type Decision } from '#domain/decision.ts';
import { database } from '#server/database.ts';
import type { Refused } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import type { Caller } from '#server/requests/session/caller.ts';
import { listAnswers } from './queries.ts';

export interface SpottingResult {
  kind: 'answered';
  /** Whether an earlier answer counts instead, because the question was answered twice or from two tabs. */
  earlier: boolean;
  right: boolean;
  picked: ConceptId[];
  /** The concepts that the story shows. */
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
  /** The story's id, under its released name. */
  vignette: z.string().max(100),
  picked: z
    .array(conceptId)
    .max(15)
    .transform((ids) => [...new Set(ids)]),
});

/** Takes one answer each time a question is due. A repeat gets the first answer's result. `given` may be anything. */
export const answerStory = (learner: Caller, given: unknown): Promise<Answered> =>
  answerJson(
    {
      schema: answerSchema,
      invalid: 'Invalid answer.',
      find: { subject: (_learner, { vignette: id }) => findStory(id), orSay: 'Story not found.' },
      may: (_learner, { picked }, story) => mayPick(story, picked),
      limit: 'spottings',
      act: (learner, { picked }, story) => recordAnswer(learner, story, picked),
    },
    learner,
    given,
  );

function mayPick({ concepts }: SpottingStory, picked: readonly ConceptId[]): Decision {
  if (picked.length === 0) return denied('Select a concept first.');
  if (picked.length <= concepts.length) return allowed;
  return denied(`Select only ${concepts.length === 1 ? 'one concept' : 'two concepts'}.`);
}

function recordAnswer(learner: Actor, story: SpottingStory, picked: ConceptId[]): Promise<Answered> {
  return database().$transaction(async (transaction) => {
    // The lock serialises two tabs that answer at once, so the second finds the first one's answer.
    await transaction.$queryRaw`select id from "Account" where id = ${learner.id}::uuid for no key update`;
    const answers = await listAnswers(learner, transaction);
    const at = now();
    if (!nextStories(answers, at.getTime()).some(({ id }) => id === story.id)) {
      const before = answers.findLast((answer) => answer.story === story.id)!;
      return resultOf(story, before.picked, answers, at.getTime(), true);
    }
    const { right } = judgeSpotting(story, picked);
    const answer = { story: story.id, picked, right };
    await transaction.spotting.create({ data: { ...answer, accountId: learner.id, answeredAt: at } });
    return resultOf(story, picked, [...answers, { ...answer, answeredAt: at.getTime() }], at.getTime(), false);
  });
}

function resultOf(
  story: SpottingStory,
  given: readonly string[],
  answers: readonly SpottingAnswer[],
  at: number,
  earlier: boolean,
): SpottingResult {
  const { right, wrong } = judgeSpotting(story, given);
  const isConcept = (id: string): id is ConceptId => conceptId.safeParse(id).success;
  const own = answers.filter((answer) => answer.story === story.id);
  return {
    kind: 'answered',
    earlier,
    right,
    picked: given.filter(isConcept),
    shown: [...story.concepts],
    why: story.why,
    wrong: wrong.flatMap(({ id, why }) => (isConcept(id) ? [{ id, why }] : [])),
    tempting: story.tempting.filter(({ id }) => !given.includes(id)).map(({ id, why }) => ({ id, why })),
    againAt: nextReturn(own, at) ?? null,
  };
}
