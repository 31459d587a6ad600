/** Counts the wrong claims in a class's analyses. */
import type { Choice } from '#content/katas/outage-postmortem/choices.ts';
import { judgeClaim } from '#content/katas/outage-postmortem/claims.ts';
import { questions } from '#content/katas/outage-postmortem/questions.ts';
import type { QuestionKey } from '#content/prose/claim-verdicts.ts';
import { uuids } from '#domain/bulk-sql.ts';
import { findRubric } from '#domain/writing/rubric-of.ts';
import { selectOptionalOwnKey } from '#server/cohorts/incident/select-own.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';

export interface WrongClaim {
  incident: string;
  /** From 1. */
  question: number;
  choice: Choice;
  why: string;
  /** `learners` made it, `of` those who made claims about this incident. */
  learners: number;
  of: number;
}

interface Row {
  incident: string;
  claims: string[];
}

const shownMax = 12;

/** The commonest first. Of the analyses with these `ids`, it counts each learner's first per incident. */
export async function listWrongClaims(actor: Actor, kata: string, ids: readonly string[]): Promise<WrongClaim[]> {
  const rows = await database().$queryRaw<Row[]>`
    select distinct on (incident, "accountId") incident, claims
    from "Writing", json_extract_path(convert_from(text, 'UTF8')::json, 'claims') as claims
    where id = any(${uuids(ids)}) and claims is not null
    order by incident, "accountId", "createdAt"`;
  const found: WrongClaim[] = [];
  for (const [incident, made] of Map.groupBy(rows, (row) => row.incident)) {
    const own = await selectOptionalOwnKey(actor, incident, { earned: false });
    const keys = (own ?? findRubric({ kind: 'analysis', kata, incident }))?.keys;
    if (keys) found.push(...wrongIn(incident, made, keys));
  }
  return found.toSorted((one, other) => other.learners - one.learners).slice(0, shownMax);
}

const wrongIn = (incident: string, made: readonly Row[], keys: readonly QuestionKey[]): WrongClaim[] =>
  questions.flatMap((question, index) => {
    const wrong = made
      .flatMap(({ claims }) => judgeClaim(question, claims, keys[index]!.claimKey)?.chosen ?? [])
      .filter(({ verdict }) => verdict === 'wrong');
    return [...Map.groupBy(wrong, ({ choice }) => choice)].map(([choice, alike]) => ({
      incident,
      question: index + 1,
      choice,
      why: alike[0]!.why,
      learners: alike.length,
      of: made.length,
    }));
  });
