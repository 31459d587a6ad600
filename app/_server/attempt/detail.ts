/** An attempt as its page receives it. */
import { findKata } from '../../../content/catalogue.ts';
import { readKataTexts } from '../../../content/kata-files/read-kata.ts';
import type { Mode } from '../../../contract/attempt.ts';
import type { Prose } from '../../../contract/draft.ts';
import { languageSchema, type Language } from '../../../contract/languages.ts';
import type { Work } from '../../../contract/newest-draft.ts';
import { decodeText } from '../../../contract/text/codec.ts';
import type { Draft, Prisma } from '../../../prisma/generated/client.ts';
import { now } from '../../../records/clock.ts';
import { contentHash } from '../../../records/attempt/content-hash.ts';
import { modeOf } from '../../../records/attempt/mode.ts';
import { attemptState } from '../../../records/attempt/state.ts';
import type { AttemptState } from '../../../records/attempt/state.ts';
import { decodeProse } from '../../../records/attempt/stored-prose.ts';
import { selectWork } from './work.ts';

export type DraftDetail = {
  revision: number;
  /** Names the editor that saved it. */
  tab: string;
  language: Language | null;
  source: string;
  prose: Prose | null;
  savedAt: Date;
};

export type MinutesGranted = { minutes: number; /** The granter's name. */ by: string; at: Date };

export type AttemptDetail = {
  id: string;
  kata: string;
  incident: string | null;
  mode: Mode;
  number: number;
  startedAt: Date;
  /** Without the grace; null in practice. */
  deadlineAt: Date | null;
  limitSeconds: number | null;
  minutesGranted: MinutesGranted[];
  state: AttemptState;
  /** The prompt, contract or starters have changed since this attempt began. */
  contentChanged: boolean;
  /** The newest revision; null before the first. */
  draft: DraftDetail | null;
  /** The editor's initial content. Newer than `draft` if the learner has submitted since. */
  work: Work;
  /** Numbers of hints, ascending. */
  hintsOpened: number[];
  serverNow: Date;
};

export const detailIncludes = {
  grants: { orderBy: { grantedAt: 'asc' as const }, include: { grantedBy: { select: { name: true } } } },
  hintUses: { orderBy: { hint: 'asc' as const }, select: { hint: true } },
  drafts: { orderBy: { revision: 'desc' as const }, take: 1 },
} satisfies Prisma.AttemptInclude;

export type DetailedAttempt = Prisma.AttemptGetPayload<{ include: typeof detailIncludes }>;

/** Everything that an attempt's page needs. Checks no policy: the caller must have done so. */
export async function attemptDetail(row: DetailedAttempt): Promise<AttemptDetail> {
  const kata = findKata(row.kata);
  // Records outlive the catalogue, so a kata may be gone from it.
  const texts = kata && (await readKataTexts(kata.slug));
  const mode = modeOf(row.mode);
  const { id, number, incident, startedAt, deadlineAt, limitSeconds } = row;
  const serverNow = now();
  return {
    id,
    kata: row.kata,
    incident,
    mode,
    number,
    startedAt,
    deadlineAt,
    limitSeconds,
    minutesGranted: minutesGranted(row),
    state: attemptState(row, serverNow),
    // An empty hash means that the attempt began before hashes were recorded.
    contentChanged: texts !== undefined && row.contentHash !== '' && row.contentHash !== contentHash(texts),
    draft: row.drafts[0] === undefined ? null : draftDetail(row.drafts[0]),
    work:
      kata && texts
        ? await selectWork(row.accountId, kata, texts, { id, number, mode })
        : { language: null, sources: {}, prose: null },
    hintsOpened: row.hintUses.map(({ hint }) => hint),
    serverNow,
  };
}

/** An attempt's grants in the row's order, each with the name of the person who made it. */
export const minutesGranted = ({ grants }: Pick<DetailedAttempt, 'grants'>): MinutesGranted[] =>
  grants.map(({ minutes, grantedBy, grantedAt }) => ({ minutes, by: grantedBy.name, at: grantedAt }));

/** Decodes a stored revision. Unreadable prose becomes null; an unknown language throws. */
export const draftDetail = ({ revision, tab, language, source, prose, savedAt }: Draft): DraftDetail => ({
  revision,
  tab,
  language: languageSchema.nullable().parse(language),
  source: decodeText(source),
  prose: decodeProse(prose),
  savedAt,
});
