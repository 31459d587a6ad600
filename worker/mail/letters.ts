/** The words of every mail, as plain text. None holds anything of a learner's work, which an attempt may be hiding. */
import { withoutInvisibleMarks } from '#contract/text/invisible-marks.ts';
import { writingNoun } from '#contract/text/writing-noun.ts';
import { confirmationDays } from '#domain/mail/confirmation.ts';

export interface Letter {
  /** The recipient's name, or '' to give none. */
  name: string;
  subject: string;
  text: string;
}

/**
 * Makes what a person typed safe in a header or a line of ours. It stays on its line and within its quotation marks. A
 * space breaks up what a mail program would decode (RFC 2047) or turn into a link.
 */
export const asText = (typed: string): string =>
  withoutInvisibleMarks(typed.toWellFormed())
    .replaceAll(/[\s\p{Cc}]+/gu, ' ')
    .replaceAll(/["“”]/g, "'")
    .replaceAll(/=(?=\?)|[@\\](?=\S)|:(?=[/\p{L}])|[.。．｡](?=[\p{L}\p{M}]{2}|\d+\.\d)/gu, '$& ')
    .trim();

const letter = (name: string, subject: string, ...paragraphs: string[]): Letter => ({
  name: asText(name),
  subject,
  text: `${paragraphs.join('\n\n')}\n`,
});

/** `site` is PUBLIC_URL. */
export function lettersOf(site: string) {
  const wayOut = `To stop these emails, go to Settings:\n${site}/settings`;
  return {
    invitation: (name: string, cohort: string, code: string) =>
      letter(
        name,
        `You’re invited to “${asText(cohort)}” on Quorum Dojo`,
        `An instructor has invited you to join “${asText(cohort)}” on Quorum Dojo, a site for practising distributed systems.`,
        `Join with your personal link:\n${site}/invited/${code}`,
        'It works once, so don’t pass it on. If you weren’t expecting it, you can ignore this email.',
      ),
    // Anyone can sign up with any address, so this one repeats nothing that they typed.
    confirmation: (token: string) =>
      letter(
        '',
        'Confirm your email address for Quorum Dojo',
        `To confirm that this address is yours, open this link and sign in to your account:\n${site}/confirm/${token}`,
        `It works for ${confirmationDays} days. If you have no account there, someone mistyped their address, and you can ignore this email.`,
      ),
    password: (name: string, token: string) =>
      letter(
        name,
        'Reset your password for Quorum Dojo',
        `Choose a new password with this link:\n${site}/password/${token}`,
        'It works once, for an hour. If you didn’t ask for it, you can ignore this email. Your password hasn’t changed.',
      ),
    review: (name: string, kata: string, writing: { id: string; kind: string }) =>
      letter(
        name,
        `${kata}: your ${writingNoun(writing.kind)} has been reviewed`,
        `An instructor has reviewed your ${writingNoun(writing.kind)}. Read the review:\n${site}/writings/${writing.id}`,
        wayOut,
      ),
    answer: (name: string, kata: string, submission: string) =>
      letter(
        name,
        `${kata}: an instructor has commented`,
        `An instructor has commented on your submission. Read and reply here:\n${site}/submissions/${submission}`,
        wayOut,
      ),
    test: (name: string) =>
      letter(
        name,
        'Test email from Quorum Dojo',
        `Mail works. Check that this link opens your site:\n${site}/installation`,
      ),
  };
}

export type Letters = ReturnType<typeof lettersOf>;
