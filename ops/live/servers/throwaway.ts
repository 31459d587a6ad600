/** A server of our own on 127.0.0.1, with its data in a temporary folder. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { choosePort } from '../../../prisma/free-port.ts';
import { tether } from '../tether.ts';
import type { Installed } from './installed.ts';

export interface Throwaway {
  /** As `127.0.0.1:PORT`. */
  address: string;
  version: string;
  /** Resolves once the server answers. Rejects if it has ended, or stays silent for a minute or more. */
  answers(signal?: AbortSignal): Promise<unknown>;
  /** Resolves once the server and its folder are gone. */
  remove(): Promise<void>;
}

const probes = { most: 600, pauseMs: 100, timeoutMs: 500 };

/** Another program may take a free port before the server does, so this tries up to three times. */
export async function startThrowaway(installed: Installed, signal?: AbortSignal, tries = 3): Promise<Throwaway> {
  const ports = [await choosePort(), await choosePort()] as const;
  const folder = mkdtempSync(join(resolve(tmpdir()), 'quorum-dojo-live-'));
  const { command, env } = installed.launch(folder, ports);
  const { ended, lastWords, release } = tether(command, { env, folder });
  let ending: string | undefined;
  void ended.then((how) => (ending = how));

  async function answers(stop?: AbortSignal): Promise<string> {
    for (let probe = 0; probe < probes.most; probe++) {
      if (ending) throw new Error(`${installed.name} ended (${ending}). ${lastWords().trim().slice(-600)}`.trim());
      // Ever longer, so that a slow server gets to answer.
      const timeout = AbortSignal.timeout(probes.timeoutMs + probe * 2);
      const version = await installed.probe(ports[0], timeout).catch(() => undefined);
      if (version !== undefined) return version;
      await sleep(probes.pauseMs, undefined, { signal: stop });
    }
    throw new Error(`${installed.name} does not answer.`);
  }

  try {
    return { address: `127.0.0.1:${ports[0]}`, version: await answers(signal), answers, remove: release };
  } catch (error) {
    const endedByItself = ending !== undefined;
    await release();
    if (endedByItself && tries > 1) return startThrowaway(installed, signal, tries - 1);
    throw error;
  }
}
