/** What an instructor or a learner types about an incident of their own. The form and the server check it alike. Pure. */
import { z } from 'zod';
import { wellFormed } from '#contract/text/sanitise.ts';
import { choices } from '../katas/outage-postmortem/choices.ts';
import { claimKeyFor } from '../katas/outage-postmortem/claims.ts';
import { tooLong } from '../katas/outage-postmortem/findings.ts';
import { questions } from '../katas/outage-postmortem/questions.ts';
import { claimVerdicts, type ClaimKey } from '../prose/claim-verdicts.ts';
import { visibleText } from '../words/visible-text.ts';

/** In UTF-16 code units. The text's limit holds about 16,000 words, which nobody reads within an attempt. */
export const ownFieldLimits = { title: 120, url: 2_000, text: 100_000, key: 10_000 } as const;
export type OwnFieldName = keyof typeof ownFieldLimits;

/** Of the reason for one choice's verdict. */
const reasonLimit = 300;

/** Per cohort, and per learner. Withdrawn incidents count too, because a cohort keeps them. */
export const ownIncidentsMax = 50;

/** An empty `url` or `text` means that there is none. */
export type OwnIncidentFields = Record<OwnFieldName, string> & { claimKey: ClaimKey };

const bounded = (name: string, limit: number) =>
  z
    .string()
    .max(limit, { error: ({ input }) => tooLong(name, String(input).length, limit) })
    .transform((text) => wellFormed(text, limit).replaceAll(/\r\n?/g, '\n').trim());

const showsSomething = (text: string): boolean => visibleText(text).trim() !== '';

/** Other schemes could run a script, and a user name could disguise the host or give away a password. */
function isWebAddress(typed: string): boolean {
  if (!/^https?:\/\/[^\s\p{C}\ufffd]+$/iu.test(typed) || !URL.canParse(typed)) return false;
  const { username, password } = new URL(typed);
  return username === '' && password === '';
}

const titleSchema = bounded('The title', ownFieldLimits.title)
  .transform((title) => title.replaceAll(/\s+/g, ' '))
  .refine(showsSomething, 'Enter a title.');

const linkSchema = bounded('The link', ownFieldLimits.url).refine(
  (url) => url === '' || isWebAddress(url),
  'Enter a link that starts with https:// or http://, without spaces, a user name or a password.',
);

export const personalFieldsSchema = z.object({
  title: titleSchema,
  url: linkSchema.refine((url) => url !== '', 'Enter a link to the report.'),
});
export type PersonalFields = z.infer<typeof personalFieldsSchema>;

const choiceIds = Object.values(choices).flatMap((list) => list.map(({ id }) => id));

/** Equal keys come out in the same order, and without the entries that say nothing. */
export const claimKeySchema = z
  .partialRecord(z.enum(choiceIds), z.object({ verdict: z.enum(claimVerdicts), why: bounded('A reason', reasonLimit) }))
  .transform((key): ClaimKey => {
    const said = choiceIds.filter((id) => key[id] && (key[id].verdict !== 'wrong' || key[id].why !== ''));
    return Object.fromEntries(said.map((id) => [id, key[id]!]));
  });

/** A question that has a key must have a right answer. */
const answerableKeySchema = claimKeySchema.superRefine((key, context) => {
  for (const [index, question] of questions.entries()) {
    const verdicts = Object.values(claimKeyFor(question, key)).map(({ verdict }) => verdict);
    if (verdicts.length === 0 || verdicts.filter((verdict) => verdict === 'right').length >= question.picks) continue;
    const least = question.picks === 1 ? 'one choice' : 'two concepts';
    context.addIssue({ code: 'custom', message: `Mark at least ${least} as right in question ${index + 1}.` });
  }
});

export const ownIncidentFieldsSchema = z
  .object({
    title: titleSchema,
    url: linkSchema,
    text: bounded('The text', ownFieldLimits.text),
    key: bounded('The key', ownFieldLimits.key).refine(showsSomething, 'Enter a key for the reviewers.'),
    claimKey: answerableKeySchema.default({}),
  })
  .refine(({ url, text }) => url !== '' || text !== '', {
    path: ['url'],
    error: 'Give learners a report to read: a link, the text, or both.',
  });
