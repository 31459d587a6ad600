/** Tells an operator that the disk is filling up, while there is time to do something about it. */
import { fillingWords, type Disk } from '#ui/text/disk-words.ts';

export function DiskNotice({ disk }: { disk: Disk | null }) {
  if (!disk?.filling) return null;
  return (
    <p className="mt-1 text-ochre">
      <b>{fillingWords(disk)}</b> Free up space or move to a larger disk. No one can save their work when the disk is
      full.
    </p>
  );
}
