/** How a platform is doing, with its latest refusal. */
import { counted } from '#contract/text/counted.ts';
import type { ListedPlatform } from '#server/people/platform/platforms.ts';
import { Moment } from '#ui/time/moment.tsx';

const words: Record<ListedPlatform['state'], string> = {
  invited: 'Waiting for its administrator.',
  expired: 'Its registration address has expired. Remove it and add it again.',
  registered: 'Registered, but nobody has come from it yet.',
  launched: 'In use.',
  failing: 'Not getting grades.',
};

export const PlatformState = ({
  platform: { state, problem, courses, launchedAt, refusal, refusedAt },
}: {
  platform: ListedPlatform;
}) => (
  <div className="mt-1 grid gap-1 wrap-anywhere text-ink-2">
    <p>
      <span className={problem ? 'font-medium text-ochre' : undefined}>{words[state]}</span> {problem}{' '}
      {launchedAt && (
        <>
          {counted(courses, 'open course')}. Latest launch: <Moment ms={launchedAt.getTime()} />.
        </>
      )}
    </p>
    {refusedAt && (
      <p>
        Latest refusal: <Moment ms={refusedAt.getTime()} />. {refusal}
      </p>
    )}
  </div>
);
