/** An attempt as pages receive it: a summary for lists and timelines, and the detail for its own page. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { AttemptItem } from '#content/standing/work.ts';
import type { Prose } from '#contract/attempt/draft.ts';
import type { Work } from '#contract/attempt/newest-draft.ts';
import { languageSchema, type Language } from '#contract/language/languages.ts';
import { decodeText } from '#contract/text/codec.ts';
import { contentHash } from '#domain/attempt/content-hash.ts';
import { readLanguages } from '#domain/attempt/exam-languages.ts';
import { modeOf } from '#domain/attempt/mode.ts';
import { attemptState, type AttemptState } from '#domain/attempt/state.ts';
import { decodeProse } from '#domain/attempt/stored-prose.ts';
import { now } from '#domain/clock.ts';
import { courseOfRow } from '#domain/course/read-course.ts';
import { erasedName } from '#domain/erasure/erased-name.ts';
import { readKata } from '#domain/kata/own-rows.ts';
import { readMaterial } from '#domain/kata/read-material.ts';
import type { Attempt, Draft } from '#prisma/generated/client.ts';
import { listOwnMemberships } from '#server/cohorts/cohort/own-memberships.ts';
import { database } from '#server/database.ts';
import { selectWork, untouchedWork } from './work.ts';

export type AttemptSummary = Omit<AttemptItem, 'endedAt' | 'end'> & { state: AttemptState };

/** The fields that a summary shares with the standing's `AttemptItem`. */
export function attemptFields({ id, kata, incident, mode, number, startedAt, deadlineAt }: Attempt) {
  return { id, kata, incident, mode: modeOf(mode), number, startedAt, deadlineAt };
}

export const attemptSummary = (row: Attempt, at: Date): AttemptSummary => ({
  ...attemptFields(row),
  state: attemptState(row, at),
});

export type DraftDetail = {
  revision: number;
  /** Names the editor that saved it. */
  tab: string;
  language: Language | null;
  source: string;
  prose: Prose | null;
  savedAt: Date;
};

type MinutesGranted = { minutes: number; /** The granter's name. */ by: string; at: Date };

interface ExamDetail {
  /** The cohort's id. */
  cohort: string;
  /** An instructor is trying the exam, without a grade. */
  isTrial: boolean;
  hintsOff: boolean;
  /** Those of the kata's languages that the course accepts. */
  languages: readonly Language[];
}

export type AttemptDetail = AttemptSummary & {
  /** Null for an ordinary attempt. */
  exam: ExamDetail | null;
  limitSeconds: number | null;
  /** No page has shown its task yet, so its times may still move (start-clock.ts). */
  awaitsTask: boolean;
  minutesGranted: MinutesGranted[];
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

/** Everything that an attempt's page needs. Checks no policy: the caller must have done so. */
export async function attemptDetail(row: Attempt): Promise<AttemptDetail> {
  const kata = await readKata(database(), row);
  // Attempts outlive the catalogue, so a kata may be gone from it.
  const texts = kata && (await readMaterial(database(), kata)).texts;
  const mode = modeOf(row.mode);
  const { id, number, limitSeconds, examCohortId: cohort, sitting, hintsOff } = row;
  const languages = kata ? await selectLanguages(row, kata) : [];
  const { grants, hintsOpened, hasSubmissions, ...draft } = await readParts(id);
  // Only practice continues from earlier attempts.
  const isUntouched = draft.revision === null && !hasSubmissions && (mode !== 'practice' || number === 1);
  let work: Work = { language: null, sources: {}, prose: null };
  if (kata && texts)
    work = isUntouched
      ? untouchedWork({ ...kata, languages }, texts, mode)
      : await selectWork(row.accountId, { ...kata, languages }, texts, { id, number, mode });
  const serverNow = now();
  return {
    ...attemptSummary(row, serverNow),
    exam: cohort === null ? null : { cohort, isTrial: sitting === null, hintsOff, languages },
    limitSeconds,
    awaitsTask: row.leewayMs !== null,
    minutesGranted: grants.map(({ at, ...grant }) => ({ ...grant, at: new Date(at) })),
    // An empty hash means that the attempt began before hashes were recorded.
    contentChanged: texts !== undefined && row.contentHash !== '' && row.contentHash !== contentHash(texts),
    draft: draft.revision === null ? null : draftDetail(draft),
    work,
    hintsOpened,
    serverNow,
  };
}

/** An examinee's page has already read their courses. */
async function selectLanguages(row: Attempt, kata: Kata): Promise<readonly Language[]> {
  const memberships = row.examCohortId === null ? [] : await listOwnMemberships(row.accountId);
  const own = memberships.find(({ id }) => id === row.examCohortId);
  return readLanguages(database(), row, kata, own && courseOfRow(own));
}

type StoredDraft = Pick<Draft, keyof DraftDetail>;
type Parts = {
  grants: { minutes: number; by: string; at: string }[];
  hintsOpened: number[];
  hasSubmissions: boolean;
} & (StoredDraft | { revision: null });

/** An attempt's grants, opened hints and newest draft. Prisma's `include` would send a statement for each. */
async function readParts(id: string): Promise<Parts> {
  const [parts] = await database().$select<[Parts]>`
    select revision, tab, language, source, prose, "savedAt",
      (select coalesce(json_agg(json_build_object('minutes', minutes, 'by', coalesce(name, ${erasedName}), 'at', "grantedAt")
          order by "grantedAt", "Grant".id), '[]')
        from "Grant" left join "Account" on "Account".id = "grantedById" where "attemptId" = attempt.id) as grants,
      array(select hint from "HintUse" where "attemptId" = attempt.id order by hint) as "hintsOpened",
      exists (select from "Submission" where "attemptId" = attempt.id) as "hasSubmissions"
    from (select ${id}::uuid as id) as attempt
    left join lateral (select * from "Draft" where "attemptId" = attempt.id order by revision desc limit 1) as draft on true`;
  return parts;
}

/** Decodes a stored revision. Unreadable prose becomes null; an unknown language throws. */
export const draftDetail = ({ revision, tab, language, source, prose, savedAt }: StoredDraft): DraftDetail => ({
  revision,
  tab,
  language: languageSchema.nullable().parse(language),
  source: decodeText(source),
  prose: decodeProse(prose),
  savedAt,
});
