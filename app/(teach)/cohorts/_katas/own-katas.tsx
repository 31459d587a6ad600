/** The course's own katas, and the way to add one. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { ownKataAddress } from '#contract/folder/upload.ts';
import type { OwnKataEntry } from '#server/cohorts/kata/select-managed.ts';
import { Link } from '#ui/controls/link.tsx';
import { ExamplesMenu } from './examples-menu.tsx';
import { KataState } from './kata-state.tsx';
import { UploadKata } from './upload-kata.tsx';

interface OwnKatasProps {
  cohort: string;
  katas: readonly OwnKataEntry[];
  /** Those of ours that the reader may download. */
  copyable: readonly Kata[];
  editable: boolean;
}

export function OwnKatas({ cohort, katas, copyable, editable }: OwnKatasProps) {
  if (!editable && katas.length === 0) return null;
  return (
    <section className="mt-10 max-w-[68rem]">
      <h2 className="side-head">Own katas</h2>
      {katas.length === 0 ? (
        <p className="mt-3 max-w-[80ch] text-13 text-ink-2">
          Set a kata that nobody has seen. It stays with this cohort’s staff until you assign it.
        </p>
      ) : (
        <ul aria-label="Own katas">
          {katas.map((kata) => (
            <li
              key={kata.slug}
              className="flex flex-wrap items-center gap-x-4 gap-y-1 border-b border-line py-3 text-13"
            >
              <Link href={ownKataAddress(cohort, kata.slug)} className="min-w-0 text-14 wrap-anywhere">
                <bdi>{kata.title}</bdi>
              </Link>
              <span className="grow text-ink-3">
                <span translate="no">{kata.name}</span>
                {kata.version !== null && ` · version ${kata.version}`}
              </span>
              <KataState kata={kata} />
            </li>
          ))}
        </ul>
      )}
      {editable && (
        <UploadKata cohort={cohort}>
          <ExamplesMenu cohort={cohort} katas={copyable.map(({ slug, title }) => ({ slug, title }))} />
        </UploadKata>
      )}
    </section>
  );
}
