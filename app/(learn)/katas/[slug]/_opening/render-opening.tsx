/** What a beginner meets before the task: the idea with its example, then the first level. Server only. */
import { Fragment, type ReactNode } from 'react';
import { Markdown } from '#app/(learn)/katas/_prompt/markdown.tsx';
import { conceptOf } from '#content/concepts/concepts.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { readOpening } from '#content/kata-files/read-kata.ts';
import type { Opening } from '#content/opening/opening.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { findFirstLevel } from '#server/work/level/queries.ts';
import { Link } from '#ui/controls/link.tsx';
import { OpeningFrame } from '#ui/opening/opening-frame.tsx';
import { drawingsOf } from './layouts.ts';
import { LevelCard } from './level-card.tsx';
import { Player } from './player.tsx';

/** Null if the kata has neither an opening nor an open level. */
export async function renderOpening(actor: Actor, kata: Kata): Promise<ReactNode> {
  const [opening, level] = await Promise.all([readOpening(kata.slug), findFirstLevel(actor, kata)]);
  const isOpen = level?.access.kind === 'shown';
  if (!opening && !isOpen) return null;
  return (
    <>
      {opening && <Idea kata={kata.slug} opening={opening} />}
      {isOpen && <LevelCard level={level} from={kata.slug} />}
    </>
  );
}

function Idea({ kata, opening }: { kata: string; opening: Opening }) {
  const { paragraphs, concepts, caption, steps } = opening;
  return (
    <OpeningFrame example={<Player caption={caption} steps={steps} drawings={drawingsOf(opening, kata)} />}>
      <div className="prose">
        <Markdown text={paragraphs.join('\n\n')} />
      </div>
      <p className="mt-4 text-13 text-ink-3 print:hidden">
        Read more:{' '}
        {concepts.map((id, index) => (
          <Fragment key={id}>
            {index > 0 && ' · '}
            <Link href={`/concepts/${id}`}>{conceptOf(id).name}</Link>
          </Fragment>
        ))}
      </p>
    </OpeningFrame>
  );
}
