/** The map with the learner's own progress on it. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { kataFamily } from '#content/kata-definition/variants.ts';
import { familyMarks } from '#content/standing/family-marks.ts';
import { listAwards } from '#content/standing/awards.ts';
import { trackProgress, type TrackProgress } from '#content/standing/track-progress.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { Link } from '#ui/controls/link.tsx';
import { PlainLinks } from '#ui/controls/plain-links.tsx';
import { KataMap } from '#ui/map/kata-map.tsx';
import { mapFacts } from '#ui/map/map-facts.ts';
import { FamilyMarks } from '#ui/standing/family-marks.tsx';
import { hasState, KataState } from '../kata/kata-state.tsx';
import type { Home } from '../state/load-home.ts';

export function OwnMap({ home }: { home: Home }) {
  const { work, katas, summaries, next, showsStandard } = home;
  const tracks = trackProgress(work, katas);
  const left = tracks.flatMap((track) => track.left);
  const solved = katas.filter((kata) => !kata.own && summaries[kata.slug]!.solved && !left.includes(kata));
  const notes = tracks
    .flatMap((track) => track.katas)
    .map((kata) => [kata.slug, notesOn(kata, home, left.includes(kata))] as const);
  return (
    <PlainLinks>
      <KataMap
        facts={mapFacts(publicKatas.all)}
        withStandard={showsStandard}
        next={next.kind === 'advance' ? next.step.kata : null}
        solved={solved.map(({ slug }) => slug)}
        progress={Object.fromEntries(tracks.map((track) => [track.id, progressIn(track)]))}
        notes={Object.fromEntries(notes.filter(([, note]) => note))}
      />
    </PlainLinks>
  );
}

function progressIn({ title, katas, left }: TrackProgress) {
  if (left.length > 0) return left.length < katas.length && `${katas.length - left.length} of ${katas.length} solved`;
  return (
    <Link href="/standing#records" aria-label={`Your record: ${title}`}>
      Your record
    </Link>
  );
}

/** Null for a kata that is untouched, as most are. */
function notesOn(kata: Kata, home: Home, isLeft: boolean) {
  const { work, katas, summaries, course } = home;
  const { solved } = summaries[kata.slug]!;
  // The course's rows already say how their katas stand, unless they are folded away.
  const listed = course.calendars.flatMap(({ next, later }) => [...next, ...later]);
  const underWay = kataFamily(kata, katas).filter(
    (one) => hasState(home, one) && !listed.some(({ grade }) => grade.kata === one.slug),
  );
  if (!solved && underWay.length === 0) return null;
  return (
    <>
      {solved && <FamilyMarks marks={familyMarks(work, kata, katas)} awards={listAwards(home, kata, katas)} />}
      {solved && isLeft && <p>You have solved a part. The track needs the whole kata.</p>}
      {underWay.map((one) => (
        <KataState key={one.slug} home={home} kata={one} named={one !== kata} />
      ))}
    </>
  );
}
