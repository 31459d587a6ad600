/** The map with the learner's own progress on it. */
import type { Kata } from '#content/kata-definition/kata.ts';
import { kataFamily, variantsOf } from '#content/kata-definition/variants.ts';
import { familySteps } from '#content/standing/family-steps.ts';
import { marksOf } from '#content/standing/marks.ts';
import { trackProgress, type TrackProgress } from '#content/standing/track-progress.ts';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { Link } from '#ui/controls/link.tsx';
import { PlainLinks } from '#ui/controls/plain-links.tsx';
import { KataCard, KataMap, TrackColumn } from '#ui/map/kata-map.tsx';
import { Steps } from '#ui/standing/steps.tsx';
import { KataState } from '../kata/kata-state.tsx';
import type { Home } from '../load-home.ts';

export const OwnMap = ({ home }: { home: Home }) => (
  <PlainLinks>
    <KataMap>
      {trackProgress(home.work, home.katas).map((track) => (
        <TrackColumn key={track.id} track={track} aside={progressIn(track)}>
          {track.katas.map((kata) => (
            <OwnCard key={kata.slug} home={home} kata={kata} isLeft={track.left.includes(kata)} />
          ))}
        </TrackColumn>
      ))}
    </KataMap>
  </PlainLinks>
);

function progressIn({ title, katas, left }: TrackProgress) {
  if (left.length > 0) return left.length < katas.length && `${katas.length - left.length} of ${katas.length} solved`;
  return (
    <Link href="/standing#records" aria-label={`Your record: ${title}`}>
      Your record
    </Link>
  );
}

function OwnCard({ home, kata, isLeft }: { home: Home; kata: Kata; isLeft: boolean }) {
  const { katas, summaries, next, course } = home;
  const { solved } = summaries[kata.slug]!;
  const isNext = next.kind === 'advance' && next.step.kata === kata.slug;
  // The course's rows already say how their katas stand, unless they are folded away.
  const listed = course.calendars.flatMap(({ next: due, later }) => [...due, ...later]);
  const unlisted = kataFamily(kata, katas).filter(({ slug }) => !listed.some(({ grade }) => grade.kata === slug));
  return (
    <KataCard
      slug={kata.slug}
      katas={publicKatas.all}
      standing={isLeft ? (isNext ? 'next' : undefined) : 'solved'}
      withStandard={!course.untimed}
      solvedVariants={variantsOf(kata, katas).flatMap(({ slug }) => (summaries[slug]!.solved ? slug : []))}
    >
      {solved && <Steps steps={familySteps(home.work, kata, katas)} marks={marksOf(home, kata, katas)} />}
      {solved && isLeft && <p>You have solved a part. The track needs the whole kata.</p>}
      {unlisted.map((one) => (
        <KataState key={one.slug} home={home} kata={one} named={one !== kata} />
      ))}
    </KataCard>
  );
}
