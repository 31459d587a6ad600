/** Carries out an upgrade that shifted times have stopped. docs/operate/upgrading.md describes it. */
import { commandLine } from '#contract/command/command-line.ts';
import { exitWith, OperatorError, runCommand } from '#contract/command/failure.ts';
import { parseFlags } from '#contract/command/flags.ts';
import { withConnection } from '#prisma/connect.ts';
import { applyMigrations } from '#prisma/upgrade/migrate.ts';
import { surveyUndecided, type TimesChoice } from '#prisma/upgrade/times/gate.ts';
import { precautions } from '../server/backup/precautions.ts';
import { withUnchangedDatabase } from '../server/database/reach-database.ts';
import { readSettings } from '../server/settings.ts';

async function main(): Promise<void> {
  const args = process.argv.slice(2);
  const refusal = (): Error =>
    new OperatorError(`mend-times takes only --zone NAME or --decline, but got: ${args.join(' ')}`);
  const { decline, zone } = parseFlags(args, { flags: { decline: 'switch', zone: 'text' }, refusal }).flags;
  if (decline && zone !== undefined) throw new OperatorError('give either --zone or --decline.');
  const choice: TimesChoice = decline ? { kind: 'decline' } : { kind: 'mend', zone };
  const settings = readSettings(process.env, { signs: false });
  await withUnchangedDatabase(settings, async (databaseUrl) => {
    const survey = await withConnection(databaseUrl, (client) => surveyUndecided(client, zone));
    if (survey.kind === 'true') return console.log('No times are waiting to be mended, so nothing was changed.');
    await applyMigrations(databaseUrl, precautions(settings, console.log), choice);
    if (decline) console.log('The stored times stay shifted. New ones will be right.');
    console.log(`Start the site with ${commandLine('start')}.`);
  });
}

await runCommand(main);
await exitWith(0);
