import type { FolderFiles } from '#content/folder-files/layout.ts';
import type { Uploaded } from '#contract/folder/upload.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { pushedEntries } from '../packing/picked-entries.ts';
import { uploadFrom } from '../upload.ts';

export const uploadKata = (actor: Actor, cohortId: string, files: FolderFiles): Promise<Uploaded> =>
  uploadFrom(actor, cohortId, async () => pushedEntries({ files: Object.fromEntries(files) }));
