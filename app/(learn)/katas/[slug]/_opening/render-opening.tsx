/** What a beginner meets before the task: the idea with its example, then the first level. Server only. */
import { Fragment, type ReactElement, type ReactNode } from 'react';
import { Markdown } from '#app/(learn)/katas/_prompt/markdown.tsx';
import type { ConceptId } from '#content/concepts/concept.ts';
import { conceptOf } from '#content/concepts/concepts.ts';
import type { Kata } from '#content/kata-definition/kata.ts';
import { readMaterial } from '#domain/kata/read-material.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { findFirstLevel } from '#server/work/level/queries.ts';
import { Link } from '#ui/controls/link.tsx';
import { OpeningFrame } from '#ui/opening/opening-frame.tsx';
import { drawingsOf } from './layouts.ts';
import { LevelCard } from './level-card.tsx';
import { Player } from './player.tsx';

/** Null if the kata has neither an opening nor an open level. */
export async function renderOpening(actor: Actor, kata: Kata): Promise<ReactNode> {
  const [idea, level] = await Promise.all([renderIdea(kata), findFirstLevel(actor, kata)]);
  const isOpen = level?.access.kind === 'shown';
  if (!idea && !isOpen) return null;
  return (
    <>
      {idea}
      {isOpen && <LevelCard level={level} from={kata.slug} />}
    </>
  );
}

async function renderIdea(kata: Kata): Promise<ReactElement | null> {
  const { slug, own, concepts } = kata;
  const { opening, openingText } = await readMaterial(database(), kata);
  if (openingText !== '') return <Idea text={openingText} untrusted={own !== undefined} concepts={concepts} />;
  if (!opening) return null;
  const example = <Player caption={opening.caption} steps={opening.steps} drawings={drawingsOf(opening, slug)} />;
  return <Idea text={opening.paragraphs.join('\n\n')} concepts={opening.concepts} example={example} />;
}

interface IdeaProps {
  text: string;
  untrusted?: boolean;
  concepts: readonly ConceptId[];
  example?: ReactNode;
}

function Idea({ text, untrusted, concepts, example }: IdeaProps) {
  return (
    <OpeningFrame example={example}>
      <div className="prose wrap-break-word">
        <Markdown text={text} untrusted={untrusted} />
      </div>
      {concepts.length > 0 && (
        <p className="mt-4 text-13 text-ink-3 print:hidden">
          Read more:{' '}
          {concepts.map((id, index) => (
            <Fragment key={id}>
              {index > 0 && ' · '}
              <Link href={`/concepts/${id}`}>{conceptOf(id).name}</Link>
            </Fragment>
          ))}
        </p>
      )}
    </OpeningFrame>
  );
}
