/**
 * Runs the platform with hot reloading for the site. Several can run in one checkout, each with its own DATA_DIR, PORT
 * and NEXT_DIST_DIR:
 *
 *     PORT=4000 DATA_DIR=.data-mine NEXT_DIST_DIR=.next-mine npm run dev
 *
 * After a change to the worker, a hot route (app/_server/entrances/hot) or this command, stop it and start it again.
 */
import { runCommand } from '#contract/command/failure.ts';
import { ensurePython } from '../build/build-python.ts';
import { ensureGenerated } from '../build/products.ts';
import { watchTexts } from '../build/watch-texts.ts';
import { renewAddedGo } from '../server/installation/added-go.ts';
import { requireReachable, startInstallation } from '../server/installation/installation.ts';
import { createSetUpLink } from '../server/installation/set-up-link.ts';
import { readSettings } from '../server/settings.ts';
import { stopSignal, untilAborted } from '../server/stop-signal.ts';

await runCommand(async () => {
  const stopping = stopSignal();
  const log = (line: string): void => console.log(line);
  const settings = readSettings();
  const parts = ['web', 'worker'] as const;
  await requireReachable(settings, parts);
  await ensureGenerated(log);
  watchTexts(log, stopping);
  await ensurePython(log);
  await renewAddedGo(settings, log, { signal: stopping });
  const installation = await startInstallation({ settings, mode: 'development', parts, log });
  const link = await createSetUpLink(installation.databaseUrl, settings.publicUrl, new Date());
  log(`\n${settings.publicUrl}${link ? `\nCreate the first account: ${link}` : ''}\n${installation.databaseUrl}\n`);
  await Promise.race([untilAborted(stopping), installation.failed]);
  await installation.stop();
  process.exit(0);
});
