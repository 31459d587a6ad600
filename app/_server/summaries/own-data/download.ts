/** Exports a user's own account and work as one JSON file. */
import { now } from '#domain/clock.ts';
import { awaitsOthers, hidingOfAll, howLong } from '#domain/work/access/hiding.ts';
import { listHidings } from '#domain/work/access/read-hidings.ts';
import type { Viewer } from '#domain/work/access/reader.ts';
import { database } from '#server/database.ts';
import { asViewer } from '#server/readers.ts';
import { overLimit } from '#server/requests/limit/over-limit.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { ownLists } from './lists.ts';

export type OwnData =
  | { kind: 'file'; body: ReadableStream<Uint8Array> }
  | { kind: 'refused'; status: 409 | 429; message: string };

/** Why the download is unavailable for now, or null. The file would hold work that is hidden. */
export async function whyNoDownload(viewer: Viewer): Promise<string | null> {
  const hiding = hidingOfAll(await listHidings(viewer));
  if (hiding === undefined) return null;
  return hiding.kind === 'from-memory'
    ? 'You can download your data once your from-memory attempt has ended.'
    : `You can’t download your data ${howLong(hiding)}.`;
}

/** Streams the file, since a term's drafts and verdicts can take hundreds of megabytes. */
export async function exportOwnData(actor: Actor): Promise<OwnData> {
  const viewer = asViewer(actor);
  const message = await whyNoDownload(viewer);
  if (message !== null) return { kind: 'refused', status: 409, message };
  const tooMany = await overLimit('ownData', actor.id);
  if (tooMany !== null) return { ...tooMany, status: 429 };
  const pieces = filePieces(viewer);
  const body = new ReadableStream<Uint8Array>({
    async pull(controller) {
      const { done, value } = await pieces.next();
      if (done) controller.close();
      else controller.enqueue(Buffer.from(value));
    },
  });
  return { kind: 'file', body };
}

/** One row per line. Another learner's window may be weeks away, so its exam withholds only that kata's work. */
async function* filePieces(viewer: Viewer): AsyncGenerator<string, void> {
  const account = await database().account.findUniqueOrThrow({
    where: { id: viewer.id },
    select: { name: true, email: true, emailConfirmedAt: true, mailNotices: true, operator: true, createdAt: true },
  });
  yield `{\n"exportedAt": ${JSON.stringify(now())},\n"account": ${JSON.stringify(account)}`;
  const hidings = (await listHidings(viewer)).filter(awaitsOthers);
  const notes = hidings.map((one) => `Drafts, submissions and comments on one kata are left out ${howLong(one)}.`);
  if (notes.length > 0) yield `,\n"withheld": ${JSON.stringify(notes)}`;
  for (const [name, read] of Object.entries(ownLists)) {
    yield `,\n"${name}": [`;
    let separator = '\n';
    for await (const row of await read(viewer)) {
      yield separator + JSON.stringify(row);
      separator = ',\n';
    }
    yield '\n]';
  }
  yield '\n}\n';
}

/** The people who can erase an account. Only their names: an email address is half of a sign-in. */
export async function listOperatorNames(): Promise<string[]> {
  const operators = await database().account.findMany({
    where: { operator: true, removedAt: null },
    orderBy: { createdAt: 'asc' },
    select: { name: true },
  });
  return operators.map(({ name }) => name);
}
