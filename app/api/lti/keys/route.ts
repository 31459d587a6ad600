import { readSiteKey } from '#domain/platform/site-key.ts';
import { database } from '#server/database.ts';

export const GET = async (): Promise<Response> => Response.json({ keys: [(await readSiteKey(database())).published] });
