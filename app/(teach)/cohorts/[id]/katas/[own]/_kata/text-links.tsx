/** Leads from a check's report to each text as learners see it. */
import { Fragment } from 'react';
import type { TextFile } from '#contract/folder/pictures.ts';
import { Link } from '#ui/controls/link.tsx';

export const textNames: Record<TextFile, string> = {
  'prompt.md': 'Task',
  'opening.md': 'Opening',
  'hints.md': 'Hints',
  'steps.md': 'Steps',
};

export const textId = (file: TextFile): string => `text-${textNames[file].toLowerCase()}`;

/** `address` is the kata's. */
export const TextLinks = ({ address, files }: { address: string; files: readonly TextFile[] }) =>
  files.length > 0 && (
    <p className="mt-3 text-13 text-ink-2">
      As learners see it:{' '}
      {files.map((file, index) => (
        <Fragment key={file}>
          {index > 0 && ' · '}
          <Link href={`${address}/texts#${textId(file)}`}>{textNames[file]}</Link>
        </Fragment>
      ))}
    </p>
  );
