/** Reads event streams as a browser would. */
import { randomUUID } from 'node:crypto';
import { tell } from '#domain/queue.ts';
import { eventually } from '#prisma/testing/eventually.ts';
import { siteNews } from '#server/requests/event-stream/news.ts';
import { database } from '../database.ts';

/** `next` gives each state in turn, and then 'end'. */
export function statesOf(response: Response): { next(): Promise<unknown>; close(): Promise<void> } {
  const reader = response.body!.pipeThrough(new TextDecoderStream()).getReader();
  let text = '';
  return {
    async next() {
      for (;;) {
        const [whole, data] = /event: state\nid: \d+\ndata: (.*)\n\n/.exec(text) ?? [];
        if (whole !== undefined) {
          text = text.slice(text.indexOf(whole) + whole.length);
          return JSON.parse(data!);
        }
        const { value, done } = await reader.read();
        if (done) return 'end';
        text += value;
      }
    },
    close: () => reader.cancel(),
  };
}

/** Resolves once this process has heard all news so far. Until it listens, its streams read more than they need. */
export async function listening(): Promise<void> {
  const id = randomUUID();
  let heard = false;
  const unsubscribe = siteNews().subscribe((news) => (heard ||= news?.id === id));
  await eventually(async () => {
    if (heard) return;
    await tell(database(), { kind: 'run', id });
    throw new Error('The site has heard no news yet.');
  });
  unsubscribe();
}
