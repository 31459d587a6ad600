/** The readers with which the site reads learners' work. */
import { cache } from 'react';
import { cohortReader, viewerReader, type CohortReader, type Viewer } from '#domain/work/access/reader.ts';
import type { Prisma } from '#prisma/generated/client.ts';
import { database } from './database.ts';

const factsOnPage = cache((_accountId: string) => new Map<string, Promise<unknown>>());

/** A page's viewers share what they have read, whereas one in a `transaction` reads afresh. */
export const asViewer = (
  { id, operator = false }: { id: string; operator?: boolean },
  transaction?: Prisma.TransactionClient,
): Viewer => viewerReader(transaction ?? database(), { id, operator }, transaction ? undefined : factsOnPage(id));

export const asCohort = (id: string, transaction: Prisma.TransactionClient = database()): CohortReader =>
  cohortReader(transaction, id);
