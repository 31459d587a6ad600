/** What the home page asks an operator to see to. Server only. */
import { cache } from 'react';
import type { Actor } from '#server/requests/session/actor.ts';
import { readDisk } from '#server/summaries/installation/disk.ts';
import { type InstallationSteps, selectInstallationSteps } from '#server/summaries/installation/first-steps.ts';
import type { Disk } from '#ui/text/disk-words.ts';

interface Chores {
  steps: InstallationSteps | null;
  disk: Disk | null;
}

/** Read once per page. */
export const selectChores = cache(async (actor: Actor): Promise<Chores> => {
  const [steps, disk] = await Promise.all([selectInstallationSteps(actor), actor.operator ? readDisk() : null]);
  return { steps, disk };
});

export const hasChores = ({ steps, disk }: Chores): boolean => steps !== null || Boolean(disk?.filling);
