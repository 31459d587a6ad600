/** A concept's picture: the example from a kata's opening, and the way into that kata. Server only. */
import type { ReactElement } from 'react';
import { drawingsOf } from '#app/(learn)/katas/[slug]/_opening/layouts.ts';
import { Player } from '#app/(learn)/katas/[slug]/_opening/player.tsx';
import type { Kata } from '#content/kata-definition/kata.ts';
import { readMaterial } from '#domain/kata/read-material.ts';
import { database } from '#server/database.ts';
import type { Actor } from '#server/requests/session/actor.ts';
import { selectKataTexts } from '#server/work/attempt/kata-texts.ts';
import { Link } from '#ui/controls/link.tsx';

/** Null while an exam or an attempt from memory hides the kata's texts, because an example gives its idea away. */
export async function renderPicture(actor: Actor, kata: Kata): Promise<ReactElement | null> {
  const [texts, { example }] = await Promise.all([selectKataTexts(actor, kata.slug), readMaterial(database(), kata)]);
  if (texts.kind === 'hidden' || !example) return null;
  return (
    <section aria-label="Example" className="opening">
      <Player caption={example.caption} steps={example.steps} drawings={drawingsOf(example, kata.slug)} />
      <p className="border-t border-line px-4 py-2.5 text-13 text-ink-2">
        Write it yourself in the kata <Link href={`/katas/${kata.slug}`}>{kata.title}</Link>.
      </p>
    </section>
  );
}
