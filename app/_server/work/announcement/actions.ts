'use server';
/** What instructors write for a whole cohort. An empty `text` removes what was there. */
import { z } from 'zod';
import { noticeTextSchema, ruleNoteTextSchema } from '#contract/teaching/announcements.ts';
import type { CohortDone } from '#server/cohorts/cohort/cohorts.ts';
import { missing } from '#server/refusal.ts';
import { answerJson } from '#server/requests/request/json-action.ts';
import { currentCaller } from '#server/requests/session/session.ts';
import { selectNotedRule, writeNotice, writeRuleNote } from './announce.ts';

const noSuchRule = 'Rule not found.';
const cohort = z.uuid(missing.cohort);
const slug = z.string(noSuchRule).max(100, noSuchRule);

const notice = z.object({ cohort, text: noticeTextSchema });
const ruleNote = z.object({ cohort, kata: slug, rule: slug, text: ruleNoteTextSchema });

export async function setNotice(input: z.input<typeof notice>): Promise<CohortDone> {
  return answerJson({ schema: notice, limit: 'announcements', act: writeNotice }, await currentCaller(), input);
}

export async function setRuleNote(input: z.input<typeof ruleNote>): Promise<CohortDone> {
  return answerJson(
    {
      schema: ruleNote,
      find: { subject: selectNotedRule, orSay: noSuchRule },
      limit: 'announcements',
      act: writeRuleNote,
    },
    await currentCaller(),
    input,
  );
}
