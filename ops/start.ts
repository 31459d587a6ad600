/**
 * What `npm start` runs once everything is installed (ops/bootstrap.cjs): the whole platform on one machine, or one
 * part of it.
 *
 *     node ops/start.ts            the site, one worker, and without DATABASE_URL the built-in PostgreSQL
 *     node ops/start.ts web        the site alone, with DATABASE_URL
 *     node ops/start.ts worker     one worker alone, with DATABASE_URL
 */
import { commandLine } from '#contract/command/command-line.ts';
import { OperatorError, runCommand } from '#contract/command/failure.ts';
import { ensure, ensureGenerated, site } from './build/products.ts';
import { removeOutdated } from './build/remove-outdated.ts';
import type { Branch } from './build/together.ts';
import { renewAddedGo } from './server/installation/added-go.ts';
import { requireReachable, startInstallation } from './server/installation/installation.ts';
import { createSetUpLink } from './server/installation/set-up-link.ts';
import { siteFirst } from './server/installation/site-first.ts';
import { proxyWarning, readSettings, type Settings, settingWarnings } from './server/settings.ts';
import { stopSignal, untilAborted } from './server/stop-signal.ts';

const log = (line: string): void => console.log(line);

/** Set for a start by the browser tests, which have built already. A real site may be running from the same files. */
const keepsBuilds = process.env.TEST_KEEPS_BUILDS === '1';

async function main(): Promise<void> {
  const stopping = stopSignal();
  const parts = partsOf(process.argv[2]);
  const settings = readSettings(process.env, { signs: parts.includes('web') });
  if (parts.length === 1 && settings.databaseUrl === undefined)
    throw new OperatorError(
      `DATABASE_URL must be set to run the ${parts[0]} process on its own; use ${commandLine('start')} for the built-in database.`,
    );
  for (const warning of settingWarnings()) log(warning);
  await requireReachable(settings, parts);
  const installation = await startInstallation({
    settings,
    mode: 'production',
    parts,
    log,
    builds: buildsFor(parts, settings),
    signal: stopping,
    onProcess: siteFirst(parts, settings.judgePriority),
  });
  if (parts.includes('web')) {
    log(`\nQuorum Dojo is at ${settings.publicUrl}`);
    const warning = proxyWarning(settings);
    if (warning !== null) log(`\n${warning}`);
    const link = await createSetUpLink(installation.databaseUrl, settings.publicUrl, new Date());
    if (link) log(`\nNo accounts yet. Create the first one with this link (expires in 30 minutes):\n${link}`);
  }
  log('\nCtrl-C stops everything.\n');
  if (parts.includes('worker') && !keepsBuilds) await removeOutdated();

  const failure = await Promise.race([untilAborted(stopping), installation.failed]);
  log('\nStopping …');
  await installation.stop();
  if (failure !== undefined) throw new OperatorError(`${failure}; everything was stopped.`);
  log('Stopped.');
  process.exit(0);
}

function buildsFor(parts: readonly ('web' | 'worker')[], settings: Settings): Branch[] {
  const code: Branch = async (signal) => {
    await ensureGenerated(log, signal);
    if (parts.includes('web') && !keepsBuilds) await ensure(site(), log, signal);
  };
  // The worker prepares Python as it warms up, so the first page need not wait for that.
  const go: Branch = (signal) => renewAddedGo(settings, log, { signal });
  return parts.includes('worker') ? [code, go] : [code];
}

function partsOf(name: string | undefined): readonly ('web' | 'worker')[] {
  if (name === undefined) return ['web', 'worker'];
  if (name === 'web' || name === 'worker') return [name];
  throw new OperatorError(`unknown part ${name}: use web or worker, or omit it to start both.`);
}

await runCommand(main);
