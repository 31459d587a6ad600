/** What pages show of erasure. */
import type { Decision } from '#domain/decision.ts';
import { mayErase } from '#domain/erasure/may-erase.ts';
import { type Preview, previewErasure } from '#domain/erasure/preview.ts';
import { isUuid } from '#domain/uuid.ts';
import type { ErasureRequest } from '#prisma/generated/client.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { mayManageAccounts } from '../account/policy.ts';
import { type Copy, listCopies } from './copies.ts';

export const selectOwnRequest = ({ id }: Actor): Promise<ErasureRequest | null> =>
  database().erasureRequest.findUnique({ where: { accountId: id } });

export interface Candidate {
  kind: 'present';
  name: string;
  email: string;
  removedAt: Date | null;
  request: ErasureRequest | null;
  /** There is no preview unless the actor may erase: counts would tell of work that nobody has shared. */
  next: Extract<Decision, { kind: 'denied' }> | { kind: 'preview'; preview: Preview; copies: Copy[] | null };
}

type ErasureCase = Candidate | { kind: 'erased'; erasedAt: Date; copies: Copy[] | null };

/** Null unless the actor is an operator, and the account exists or was erased. */
export async function selectOptionalCase(actor: Actor, id: string): Promise<ErasureCase | null> {
  if (mayManageAccounts(actor).kind === 'denied' || !isUuid(id)) return null;
  const account = await database().account.findUnique({ where: { id }, include: { erasureRequest: true } });
  if (account === null) {
    const erasure = await database().erasure.findUnique({ where: { id } });
    return erasure && { kind: 'erased', erasedAt: erasure.erasedAt, copies: await listCopies([erasure]) };
  }
  const { name, email, removedAt, erasureRequest: request } = account;
  const person = { kind: 'present', name, email, removedAt, request } as const;
  const decision = mayErase(actor.id, account);
  if (decision.kind === 'denied') return { ...person, next: decision };
  const preview = await previewErasure(database(), account.id);
  const copies = await listCopies([{ id: account.id, invitations: preview.invitations.map((entry) => entry.id) }]);
  return { ...person, next: { kind: 'preview', preview, copies } };
}

export interface OpenErasures {
  /** The longest wait first. */
  requests: { id: string; name: string; email: string; askedAt: Date }[];
  /** Erased accounts that a backup holds or may hold, newest first. */
  lingering: { id: string; erasedAt: Date }[];
}

/** Empty for anyone but an operator. */
export async function listOpenErasures(actor: Actor): Promise<OpenErasures> {
  if (mayManageAccounts(actor).kind === 'denied') return { requests: [], lingering: [] };
  const [requests, erased] = await Promise.all([
    database().$queryRaw<OpenErasures['requests']>`
      select id, name, email, "askedAt" from "ErasureRequest" join "Account" on id = "accountId"
      where "declinedAt" is null order by "askedAt"`,
    database().erasure.findMany({ orderBy: { erasedAt: 'desc' } }),
  ]);
  const copies = erased.length === 0 ? [] : await listCopies(erased);
  const held = copies && new Set(copies.flatMap(({ accounts }) => accounts));
  return { requests, lingering: erased.filter(({ id }) => held?.has(id) ?? true) };
}
