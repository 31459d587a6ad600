'use server';
/** What instructors write for a whole cohort. An empty `text` removes what was there. */
import { z } from 'zod';
import { noticeTextSchema, ruleNoteTextSchema } from '#contract/teaching/announcements.ts';
import { missing } from '#server/refusal.ts';
import { scriptAction } from '#server/requests/request/script-action.ts';
import { selectNotedRule, writeNotice, writeRuleNote } from './announcements.ts';

const noSuchRule = 'Rule not found.';
const cohort = z.uuid(missing.cohort);
const slug = z.string(noSuchRule).max(100, noSuchRule);

const notice = z.object({ cohort, text: noticeTextSchema });
const ruleNote = z.object({ cohort, kata: slug, rule: slug, text: ruleNoteTextSchema });

export const setNotice = scriptAction({ schema: notice, limit: 'announcements', act: writeNotice });

export const setRuleNote = scriptAction({
  schema: ruleNote,
  find: { subject: selectNotedRule, orSay: noSuchRule },
  limit: 'announcements',
  act: writeRuleNote,
});
