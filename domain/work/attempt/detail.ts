/** An attempt as pages receive it: a summary for lists, the detail for its own page, and the work that its editor opens with. */
import type { Kata } from '#content/kata-definition/kata.ts';
import type { KataTexts } from '#content/kata-files/material.ts';
import type { AttemptItem } from '#content/standing/work.ts';
import type { Mode } from '#contract/attempt/attempt.ts';
import type { Draft } from '#contract/attempt/draft.ts';
import type { Work } from '#contract/attempt/newest-draft.ts';
import type { Language } from '#contract/language/languages.ts';
import { decodeText } from '#contract/text/codec.ts';
import { contentHash } from '#domain/attempt/content-hash.ts';
import { readLanguages } from '#domain/attempt/exam-languages.ts';
import { modeOf } from '#domain/attempt/mode.ts';
import { attemptState, takesWork, type AttemptState } from '#domain/attempt/state.ts';
import { decodeDraft, type StoredDraft } from '#domain/attempt/stored-draft.ts';
import { decodeProse } from '#domain/attempt/stored-prose.ts';
import { untouched } from '#domain/attempt/untouched.ts';
import { now } from '#domain/clock.ts';
import { courseOfRow } from '#domain/course/read-course.ts';
import { erasedName } from '#domain/erasure/erased-name.ts';
import { readKata } from '#domain/kata/own-rows.ts';
import { mayUseKata } from '#domain/kata/policy.ts';
import { readMaterial } from '#domain/kata/read-material.ts';
import { Prisma, type Attempt } from '#prisma/generated/client.ts';
import { seesWork } from '../access/content.ts';
import { findHiding, maySeeOldWork } from '../access/hiding.ts';
import { listMemberships } from '../access/own-courses.ts';
import { listHidings } from '../access/read-hidings.ts';
import type { Seen, Viewer } from '../access/reader.ts';
import { visibilityOfAttempt } from '../access/visibility.ts';
import { listOwnAttempts } from './own-attempts.ts';

export type AttemptSummary = Omit<AttemptItem, 'endedAt' | 'end'> & { state: AttemptState };

export function attemptSummary(row: Attempt, at: Date): AttemptSummary {
  const { id, kata, incident, mode, number, startedAt, deadlineAt } = row;
  return { id, kata, incident, mode: modeOf(mode), number, startedAt, deadlineAt, state: attemptState(row, at) };
}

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
  /** No page has shown its task yet, so its times may still move (`startClock`). */
  awaitsTask: boolean;
  minutesGranted: MinutesGranted[];
  /** The prompt, contract or starters have changed since this attempt began. */
  contentChanged: boolean;
  /** The newest revision; null before the first. */
  draft: Draft | null;
  /** The editor's initial content. Newer than `draft` if the learner has submitted since. */
  work: Work;
  /** Numbers of hints, ascending. */
  hintsOpened: number[];
  serverNow: Date;
};

/**
 * The attempt that receives the viewer's work on a kata: the open one, or the newest if it is in overtime. If null, the
 * next work opens a practice attempt, unless an exam has closed the kata.
 */
export async function selectOpenAttempt(viewer: Viewer, kata: string): Promise<AttemptDetail | null> {
  const [row] = await listOwnAttempts(viewer, kata);
  if (row === undefined || !takesWork(row)) return null;
  const decision = maySeeOldWork(await listHidings(viewer), { kata, attempt: row.id });
  return decision.kind === 'denied' ? null : readDetail(viewer, row);
}

/** Null if the attempt does not exist or the viewer may not see it now. */
export async function selectOptionalAttempt(viewer: Viewer, id: string): Promise<AttemptDetail | null> {
  const visibility = await visibilityOfAttempt(viewer, id);
  return visibility.kind === 'shown' ? readDetail(viewer, visibility.work) : null;
}

/** Answers the viewer's start or end of their own attempt, with the `row` that was read under its lock. */
export async function selectLockedAttempt(viewer: Viewer, row: Attempt): Promise<AttemptDetail> {
  if (row.accountId !== viewer.id) throw new Error(`Attempt ${row.id} is not the viewer's.`);
  const detail = await readDetail(viewer, row);
  // Anyone may repeat the request to end an attempt, even after a hiding has closed its work.
  const hidings = row.endedAt === null ? [] : await listHidings(viewer);
  const isHidden = maySeeOldWork(hidings, { kata: row.kata, attempt: row.id }).kind === 'denied';
  return isHidden ? { ...detail, draft: null, work: { ...detail.work, sources: {}, prose: null } } : detail;
}

async function readDetail(viewer: Viewer, row: Attempt): Promise<AttemptDetail> {
  const kata = await readKata(viewer.database, row);
  // Attempts outlive the catalogue, so a kata may be gone from it.
  const texts = kata && (await readMaterial(viewer.database, kata)).texts;
  const mode = modeOf(row.mode);
  const { id, number, limitSeconds, examCohortId: cohort, sitting, hintsOff } = row;
  const languages = kata ? await selectLanguages(viewer, row, kata) : [];
  const { grants, hintsOpened, hasSubmissions, ...draft } = await readParts(viewer, id);
  // Only practice continues from earlier attempts.
  const isUntouched = draft.revision === null && !hasSubmissions && (mode !== 'practice' || number === 1);
  let work: Work = { language: null, sources: {}, prose: null };
  if (kata && texts)
    work = isUntouched
      ? untouchedWork({ ...kata, languages }, texts, mode)
      : await readWork(viewer, { ...kata, languages }, texts, row);
  const serverNow = now();
  return {
    ...attemptSummary(row, serverNow),
    exam: cohort === null ? null : { cohort, isTrial: sitting === null, hintsOff, languages },
    limitSeconds,
    awaitsTask: row.leewayMs !== null,
    minutesGranted: grants.map(({ at, ...grant }) => ({ ...grant, at: new Date(at) })),
    // An empty hash means that the attempt began before hashes were recorded.
    contentChanged: texts !== undefined && row.contentHash !== '' && row.contentHash !== contentHash(texts),
    draft: draft.revision === null ? null : decodeDraft(draft),
    work,
    hintsOpened,
    serverNow,
  };
}

/** An examinee's page has already read their courses. */
async function selectLanguages(viewer: Viewer, row: Attempt, kata: Kata): Promise<readonly Language[]> {
  const memberships = row.examCohortId !== null && row.accountId === viewer.id ? await listMemberships(viewer) : [];
  const own = memberships.find(({ id }) => id === row.examCohortId);
  return readLanguages(viewer.database, row, kata, own && courseOfRow(own));
}

type Parts = {
  grants: { minutes: number; by: string; at: string }[];
  hintsOpened: number[];
  hasSubmissions: boolean;
} & (StoredDraft | { revision: null });

/** An attempt's grants, opened hints and newest draft. Prisma's `include` would send a statement for each. */
async function readParts(viewer: Viewer, id: string): Promise<Parts> {
  const [parts] = await viewer.select<[Parts]>`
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

/** The editor's initial content if no attempt is open: the last work on this kata, or its starter. Empty while hidden. */
export async function selectLatestWork(viewer: Viewer, kata: Kata): Promise<Work> {
  if (mayUseKata(kata).kind === 'denied' || findHiding(await listHidings(viewer), kata.slug))
    return { language: kata.languages[0] ?? null, sources: {}, prose: null };
  const [{ texts }, attempts] = await Promise.all([
    readMaterial(viewer.database, kata),
    listOwnAttempts(viewer, kata.slug),
  ]);
  return attempts.length === 0 ? untouchedWork(kata, texts, 'practice') : readWork(viewer, kata, texts, null);
}

/** By language, the text that an attempt began with. Practice continues from earlier work; the other modes start afresh. */
export async function selectOpeningSources(
  viewer: Viewer,
  attempt: Seen<Attempt>,
): Promise<Partial<Record<string, string>>> {
  const kata = await readKata(viewer.database, attempt);
  if (kata === undefined) return {};
  const { texts } = await readMaterial(viewer.database, kata);
  if (attempt.mode !== 'practice') return untouched(modeOf(attempt.mode), texts);
  const earlier = await readWork(viewer, kata, texts, { ...attempt, number: attempt.number - 1 });
  return { ...texts.starters, ...earlier.sources };
}

/** Programs that read a draft's route may rely on a source in each of these. */
const alwaysSent: readonly Language[] = ['typescript', 'javascript'];

/** What `readWork` finds if the learner has written nothing. */
function untouchedWork(kata: Kata, texts: KataTexts, mode: Mode): Work {
  const sent = kata.languages.filter((language) => alwaysSent.includes(language));
  const starters = untouched(mode, texts);
  const sources = Object.fromEntries(sent.map((language) => [language, starters[language]]));
  return { language: kata.languages[0] ?? null, sources, prose: null };
}

/**
 * The newest draft or submission in each language, and the newest prose. Looks at this attempt and, in practice, at
 * earlier ones too. Only `alwaysSent` fall back on the starting text, so that a browser downloads no other starter.
 * A null `attempt` means practice that has not begun.
 */
async function readWork(viewer: Viewer, kata: Kata, texts: KataTexts, attempt: Attempt | null): Promise<Work> {
  const accountId = attempt?.accountId ?? viewer.id;
  const mode = modeOf(attempt?.mode ?? 'practice');
  // Practice continues from all earlier attempts, and never from a later one.
  const first = attempt && mode !== 'practice' ? attempt.number : 0;
  const last = attempt?.number ?? null;
  // One row per language, and one without a language for the prose. Of a draft and a submission from the same moment,
  // the draft wins. An analysis continues only from its own incident, so a private one never reaches other readers.
  // Code from the API was written elsewhere, and must not replace the editor's. Nor must an exam's, which began from
  // the starter: practice continues from it only if there is nothing else. An attempt's end may submit older drafts.
  const rows = await viewer.select<{ language: Language | null; text: Uint8Array<ArrayBuffer> }[]>`
    with among as (
      select id, "examCohortId" is not null as exam from "Attempt"
      where "accountId" = ${accountId}::uuid and kata = ${kata.slug}
        and ${seesWork(viewer, { attempt: Prisma.sql`id`, owner: accountId })}
        and number between ${first}::int and coalesce(${last}::int, number)
        and (incident is null or incident = (select incident from "Attempt" where id = ${attempt?.id ?? null}::uuid)))
    select language, text from (
      (select distinct on (language) language, source as text, exam, at from (
          select language, source, exam, "savedAt" as at, revision from "Draft" join among on among.id = "attemptId"
          union all select language, source, exam, "createdAt", 0 from "Submission" join among on among.id = "attemptId"
            where "requestKey" is null and not "atEnd"
        ) as work
        where language = any(${[...kata.languages]}::text[]) order by language, exam, at desc, revision desc)
      union all
      (select null, prose, exam, "savedAt" from "Draft" join among on among.id = "attemptId"
        where prose is not null order by exam, "savedAt" desc, revision desc limit 1)
    ) as newest
    order by exam, at desc, array_position(${[...kata.languages]}::text[], language)`;
  const { sources } = untouchedWork(kata, texts, mode);
  for (const { language, text } of rows) if (language !== null) sources[language] = decodeText(text);
  return {
    language: rows.find(({ language }) => language !== null)?.language ?? kata.languages[0] ?? null,
    sources,
    prose: decodeProse(rows.find(({ language }) => language === null)?.text ?? null),
  };
}

/**
 * The language that the next attempt opens in: the editor's last one for this kata, or else for any kata. Null if the
 * learner has used none of this kata's.
 */
export async function selectLastLanguage(
  viewer: Viewer,
  kata: Pick<Kata, 'slug' | 'languages'>,
): Promise<Language | null> {
  const [newest] = await viewer.select<{ language: Language }[]>`
    select work.language from "Attempt" attempt, lateral (
      (select language, "savedAt" as at from "Draft" where "attemptId" = attempt.id order by revision desc limit 1)
      union all
      (select language, "createdAt" from "Submission" where "attemptId" = attempt.id and "requestKey" is null and not "atEnd"
        order by "createdAt" desc limit 1)
    ) as work
    where attempt."accountId" = ${viewer.id}::uuid and work.language = any(${[...kata.languages]}::text[])
    order by attempt.kata = ${kata.slug} desc, work.at desc limit 1`;
  return newest?.language ?? null;
}
