/** Sentences about keys and znodes, in the words of the picture. */
import { finding, type Finding } from '#grader/check/finding.ts';
import type { Books } from '../books/book-entries.ts';
import { shortNames, type Tenure } from '../books/looking-back.ts';
import { Name, name, quoted, when } from './rule.ts';

/** "key `jobs/A1`". */
export const claimText = (books: Books, claim: { name: string }): string =>
  `${books.election.on.words.claim} ${quoted(shortNames(books).claim(claim.name))}`;

/** "lease A1". */
export const holdText = (books: Books, id: string): string =>
  `${books.election.on.words.hold} ${shortNames(books).hold(id)}`;

/** How a claim went. Undefined if it is still there. */
export function lossTold(books: Books, { claim, run, gone }: Tenure): Finding | undefined {
  if (!gone) return undefined;
  const noun = books.election.on.words.claim;
  const { call } = gone;
  if (!call)
    return finding`${Name(run)}’s ${holdText(books, claim.hold!)} had expired ${when(gone)}, and its ${noun} with it.`;
  const how = `with \`${call.message.name}\``;
  if (call.run.client === run.client) return finding`${Name(run)} had let go of its ${noun} ${how} ${when(gone)}.`;
  const did = gone.after.claims.some((one) => one.name === claim.name) ? 'overwritten' : 'removed';
  return finding`${Name(call.run)} had ${did} the ${noun} of ${name(run)} ${how} ${when(gone)}.`;
}
