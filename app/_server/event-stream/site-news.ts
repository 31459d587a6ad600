import { databaseUrl } from '../database.ts';
import { createNews, type News } from './news.ts';

const shared = globalThis as typeof globalThis & { quorumDojoNews?: News };

/** The instance that all event streams in this process share. */
export const siteNews = (): News => (shared.quorumDojoNews ??= createNews(databaseUrl()));
