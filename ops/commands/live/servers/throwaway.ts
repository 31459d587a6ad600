/** Starts a server that is one tethered command, and waits until it answers. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { choosePort } from '#prisma/free-port.ts';
import type { Installed, Throwaway } from './installed.ts';
import { tether } from './tether.ts';

interface Recipe extends Pick<Installed, 'name' | 'path'> {
  /** The command for a server that listens on 127.0.0.1 only. Clients use the first port. */
  launch(folder: string, ports: readonly [number, number]): { command: string[]; env: Record<string, string> };
  /** Resolves with the server's version if it is ready to serve, and otherwise rejects. */
  probe(port: number, signal: AbortSignal): Promise<string>;
}

export const launchable = (recipe: Recipe): Installed => ({
  name: recipe.name,
  path: recipe.path,
  start: (signal) => startThrowaway(recipe, signal),
});

export const temporaryFolder = (): string => mkdtempSync(join(resolve(tmpdir()), 'quorum-dojo-live-'));

const probes = { most: 600, pauseMs: 100, timeoutMs: 500 };

/** Another program may take a free port before the server does, so this tries up to three times. */
async function startThrowaway(recipe: Recipe, signal?: AbortSignal, tries = 3): Promise<Throwaway> {
  const ports = [await choosePort(), await choosePort()] as const;
  const folder = temporaryFolder();
  const { command, env } = recipe.launch(folder, ports);
  const { ended, lastWords, release } = tether(command, { env, folder });
  let ending: string | undefined;
  void ended.then((how) => (ending = how));

  async function answers(stop?: AbortSignal): Promise<string> {
    for (let probe = 0; probe < probes.most; probe++) {
      if (ending) throw new Error(`${recipe.name} ended (${ending}). ${lastWords().trim().slice(-600)}`.trim());
      // Ever longer, so that a slow server gets to answer.
      const timeout = AbortSignal.timeout(probes.timeoutMs + probe * 2);
      const version = await recipe.probe(ports[0], timeout).catch(() => undefined);
      if (version !== undefined) return version;
      await sleep(probes.pauseMs, undefined, { signal: stop });
    }
    throw new Error(`${recipe.name} does not answer.`);
  }

  try {
    return {
      name: recipe.name,
      address: `127.0.0.1:${ports[0]}`,
      version: await answers(signal),
      answers,
      remove: release,
    };
  } catch (error) {
    const endedByItself = ending !== undefined;
    await release();
    if (endedByItself && tries > 1) return startThrowaway(recipe, signal, tries - 1);
    throw error;
  }
}
