/** Replaces a page process that hangs. The front would otherwise go on reporting a healthy site that shows no page. */
import { request } from 'node:http';
import { end, type PageProcess, type PageProcesses } from './page-processes.ts';
import { metricsMethod } from './page-socket.ts';

export const checkEveryMs = 10_000;
/** A minute, which no busy process needs. Counting checks instead of time lets the whole machine sleep. */
export const silentChecksMax = 6;

/** Returns the check to make every `checkEveryMs`. It resolves once all that it has asked have answered or died. */
export function watchPages(pages: Pick<PageProcesses, 'running'>, log: (line: string) => void): () => Promise<unknown> {
  /** For each process that owes an answer, how many checks it has missed. */
  const silent = new Map<PageProcess, number>();

  async function check(page: PageProcess): Promise<void> {
    const missed = silent.get(page);
    silent.set(page, (missed ?? -1) + 1);
    if (missed === undefined) return ask(page).then(() => void silent.delete(page));
    if (missed + 1 !== silentChecksMax) return;
    log('A page process has not answered for a minute; ending it.');
    end(page, 'SIGKILL');
  }
  return () => Promise.all(pages.running().map(check));
}

const ask = ({ socketPath, agent }: PageProcess): Promise<unknown> =>
  new Promise((resolve) => {
    request({ socketPath, agent, method: metricsMethod }, (answer) => answer.resume())
      .on('error', resolve)
      .on('close', resolve)
      .end();
  });
