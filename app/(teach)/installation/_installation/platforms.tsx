/** The learning platforms, and the way to add one. */
import { addPlatformByForm } from '#server/people/platform/actions.ts';
import type { ListedPlatform } from '#server/people/platform/platforms.ts';
import { Fold } from '#ui/controls/fold.tsx';
import { Link } from '#ui/controls/link.tsx';
import { PlatformForm } from '../../platforms/_platform/platform-form.tsx';
import { PlatformState } from '../../platforms/_platform/platform-state.tsx';
import { Section } from './section.tsx';

export const Platforms = ({ platforms }: { platforms: ListedPlatform[] }) => (
  <Section title="Learning platforms" aside={platforms.length === 0 && 'none'}>
    {platforms.map((platform) => (
      <div key={platform.id} className="border-b border-line py-2 text-13 wrap-anywhere">
        <Link href={`/platforms/${platform.id}`}>{platform.name}</Link>
        <PlatformState platform={platform} />
      </div>
    ))}
    <Fold title="Add a platform" aside="LTI 1.3">
      <PlatformForm action={addPlatformByForm} values={{ name: '', origins: '' }} act="Add platform" />
    </Fold>
  </Section>
);
