'use client';
/** Shows the story that this tab still has open, or else the server's next story, if there is one. */
import { useRouter } from 'next/navigation';
import { useLayoutEffect, useState } from 'react';
import type { SpottingNow } from '#server/work/spotting/queries.ts';
import type { Choice } from './choices.tsx';
import { Done } from './done.tsx';
import { dropPlace, placeAt, readPlace, type DrillPlace } from './place.ts';
import { Question } from './question.tsx';

interface DrillProps {
  /** The learner's id. */
  account: string;
  spotting: SpottingNow;
  concepts: readonly Choice[];
}

export function Drill({ account, spotting, concepts }: DrillProps) {
  const router = useRouter();
  const { answered } = spotting;
  const [kept, setKept] = useState<DrillPlace | null>(null);
  // Runs before the first paint, so a returning learner never glimpses another story.
  useLayoutEffect(() => setKept(readPlace(sessionStorage, account, answered)), [account, answered]);
  const place = kept ?? (spotting.kind === 'question' ? placeAt(spotting) : null);
  if (place === null) return spotting.kind === 'done' && <Done {...spotting} />;
  const key = `${place.spotting.question.id} ${place.spotting.answered} ${kept === null ? 'asked' : 'kept'}`;
  const goOn = () => {
    dropPlace(sessionStorage, account);
    setKept(null);
    router.refresh();
  };
  return <Question key={key} account={account} begin={place} concepts={concepts} onNext={goOn} />;
}
