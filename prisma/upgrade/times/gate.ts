/** Holds an upgrade back until the operator has decided about shifted times. */
import type pg from 'pg';
import { commandLine } from '#contract/command/command-line.ts';
import { OperatorError } from '#contract/command/failure.ts';
import { readSchemaVersion } from '../../schema-version.ts';
import { type Shift, type Survey, surveyTimes } from './survey.ts';

/** Records the decision. Mending is part of its transaction, so it happens whole and only once. */
export const timesMigration = '20261229000000_true_times';
/** Any database that a release has served has this one. */
const firstRelease = '20261123091829_sittings_and_prose';

/** `zone` is the one in which the times were written, if that is not the server's. */
export type TimesChoice = { kind: 'undecided' } | { kind: 'mend'; zone: string | undefined } | { kind: 'decline' };

/** Counts times as true once the operator has decided. */
export async function surveyUndecided(client: pg.Client, zone?: string): Promise<Survey> {
  const { migrations } = await readSchemaVersion(client);
  const isUndecided = migrations.includes(firstRelease) && !migrations.includes(timesMigration);
  return isUndecided ? surveyTimes(client, zone) : { kind: 'true' };
}

/** Returns the shift to mend, if any. Throws an OperatorError if the operator must act first. */
export async function requireDecision(client: pg.Client, choice: TimesChoice): Promise<Shift | null> {
  if (choice.kind === 'decline') return null;
  const survey = await surveyUndecided(client, choice.kind === 'mend' ? choice.zone : undefined);
  if (survey.kind === 'true') return null;
  if (survey.kind === 'other-zone' || choice.kind === 'undecided') throw new OperatorError(adviceOn(survey));
  await requireStopped(client);
  return survey;
}

function adviceOn(survey: Exclude<Survey, { kind: 'true' }>): string {
  const zone =
    survey.kind === 'shifted'
      ? `is ${survey.zone}`
      : `was ${Math.abs(survey.minutes) / 60} h ${survey.minutes > 0 ? 'ahead of' : 'behind'} UTC on ${survey.day}, which does not fit ${survey.zone}`;
  const mend = commandLine('mend-times', survey.kind === 'shifted' ? '' : '--zone THAT_ZONE');
  return `an earlier version stored shifted times, because PostgreSQL’s time zone ${zone}. That affects lateness and open deadlines, so the upgrade has not begun. Stop every site and worker, run one of these, then start again.
  To back up and mend the times:  ${mend}
  To leave them shifted for good: ${commandLine('mend-times', '--decline')}`;
}

/** An earlier version would go on writing shifted times, and would misread the mended deadlines. */
async function requireStopped(client: pg.Client): Promise<void> {
  const { rowCount } = await client.query(`
    select from pg_stat_activity
    where datname = current_database() and application_name in ('quorum-dojo worker', 'quorum-dojo news')`);
  if (rowCount !== 0)
    throw new OperatorError('a site or worker still uses this database, so nothing was mended; stop them all first.');
}
