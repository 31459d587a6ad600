/** What a beginner meets before the task: the idea with its example, then the first level. Server only. */
import { Fragment, type ReactElement, type ReactNode } from 'react';
import { Markdown, renderOpeningText } from '#ui/kata-text/markdown.tsx';
import type { EntryId } from '#content/concepts/concept.ts';
import { glossaryEntry } from '#content/concepts/glossary.ts';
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

export async function renderOpening(actor: Actor, kata: Kata): Promise<ReactElement> {
  const [idea, level] = await Promise.all([renderIdea(kata), findFirstLevel(actor, kata)]);
  return (
    <>
      {idea}
      {level?.access.kind === 'shown' && <LevelCard level={level} from={kata.slug} />}
    </>
  );
}

async function renderIdea(kata: Kata): Promise<ReactElement> {
  const { slug, concepts, summary } = kata;
  const material = await readMaterial(database(), kata);
  const { opening, example } = material;
  const player = example && (
    <Player caption={example.caption} steps={example.steps} drawings={drawingsOf(example, slug)} leadsToStart />
  );
  // A folder may have no opening.md.
  const text = opening ? <Markdown text={opening.paragraphs.join('\n\n')} /> : renderOpeningText(material);
  return (
    <Idea concepts={opening?.concepts ?? concepts} example={player}>
      {text ?? <p dir="auto">{summary}</p>}
    </Idea>
  );
}

interface IdeaProps {
  concepts: readonly EntryId[];
  example?: ReactNode;
  children: ReactNode;
}

function Idea({ concepts, example, children }: IdeaProps) {
  const links = concepts.map((id, index) => (
    <Fragment key={id}>
      {index > 0 && ' · '}
      <Link href={`/concepts/${id}`}>{glossaryEntry(id).name}</Link>
    </Fragment>
  ));
  return (
    <OpeningFrame example={example} more={links.length > 0 && <>Read more: {links}</>}>
      <div className="prose wrap-break-word">{children}</div>
    </OpeningFrame>
  );
}
