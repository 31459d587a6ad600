/**
 * Delivers news of changes made by workers and other site processes. Each process has one LISTEN connection, and fans
 * the news out in memory. The same connection sends its news of drafts.
 */
import { jobChannel, newsSchema, pagesChannel, tellingPages, type PieceOfNews } from '#contract/job/queue.ts';
import { Connection } from '#prisma/connection.ts';
import { databaseUrl } from '#server/database.ts';
import { inBatches } from './batches.ts';

/** Null means that news may have been missed, so the listener must read everything again. */
export type Listener = (news: PieceOfNews | null) => void;

export interface News {
  /**
   * Calls `listener` on the news `about` one id, or else on all general news, until the returned function is called.
   * An announcement reaches every listener, because only the listener knows its cohorts.
   */
  subscribe(listener: Listener, about?: string): () => void;
  /**
   * Tells every site of a change that is already committed. A NOTIFY in the change itself would hold one lock for the
   * whole server until the disk had answered. This news may get lost, which each stream's heartbeat makes up for.
   */
  sendSoon(news: PieceOfNews): void;
  close(): Promise<void>;
}

const retryMsMax = 10_000;

/** A draft or an inspection concerns only those who listen for its id. */
const isGeneral = ({ kind, draft }: PieceOfNews): boolean => kind !== 'inspection' && draft === undefined;

/**
 * Connects on first use, and again every time the database goes away. Do not connect through a transaction pooler:
 * LISTEN needs a session.
 */
export function createNews(databaseUrl: string, log: (line: string) => void = console.error): News {
  /** By id, so that a draft's news does not pass through the streams of a whole class. */
  const listeners = new Map<string | undefined, Set<Listener>>();
  let client: Connection | undefined;
  /** Resolves when the latest try to connect has ended, either way. */
  let connected: Promise<void> | undefined;
  let retryMs = 250;
  let state: 'idle' | 'live' | 'closed' = 'idle';
  let retry: NodeJS.Timeout | undefined;

  const tell = (news: PieceOfNews | null): void => {
    const general = news && isGeneral(news) ? listeners.get(undefined) : undefined;
    const groups = news === null || news.announced ? [...listeners.values()] : [general, listeners.get(news.id)];
    for (const listener of groups.flatMap((group) => [...(group ?? [])])) listener(news);
  };

  async function connect(): Promise<void> {
    const connecting = new Connection({ connectionString: databaseUrl, application_name: 'quorum-dojo news' }, 'site');
    client = connecting;
    const lost = (): void => {
      if (client !== connecting || state === 'closed') return;
      client = undefined;
      retry = setTimeout(() => (connected = connect()), retryMs);
      retryMs = Math.min(retryMs * 2, retryMsMax);
    };
    connecting.on('error', (error) => log(`events: the database connection was lost: ${error.message}`));
    connecting.on('end', lost);
    connecting.on('notification', ({ payload }) => {
      const news = parseNews(payload);
      if (news !== null) tell(news);
    });
    try {
      await connecting.connect();
      await connecting.query(`listen ${jobChannel}; listen ${pagesChannel}`);
      retryMs = 250;
      tell(null);
    } catch (error) {
      log(`events: no database connection: ${error instanceof Error ? error.message : String(error)}`);
      await connecting.end().catch(() => {});
      lost();
    }
  }

  function begin(): void {
    if (state !== 'idle') return;
    state = 'live';
    connected = connect();
  }

  async function send(batch: readonly PieceOfNews[]): Promise<void> {
    begin();
    await connected;
    await client?.query({ name: 'news', text: tellingPages, values: [batch.map((piece) => JSON.stringify(piece))] });
  }

  return {
    subscribe(listener, about) {
      const group = listeners.get(about) ?? new Set();
      listeners.set(about, group.add(listener));
      begin();
      return () => {
        if (group.delete(listener) && group.size === 0) listeners.delete(about);
      };
    },
    sendSoon: inBatches(send),
    async close() {
      state = 'closed';
      clearTimeout(retry);
      listeners.clear();
      await client?.end().catch(() => {});
    },
  };
}

function parseNews(payload: string | undefined): PieceOfNews | null {
  try {
    return newsSchema.safeParse(JSON.parse(payload ?? '')).data ?? null;
  } catch {
    return null;
  }
}

const shared = globalThis as typeof globalThis & { quorumDojoNews?: News };

/** The instance that all event streams in this process share. */
export const siteNews = (): News => (shared.quorumDojoNews ??= createNews(databaseUrl()));
