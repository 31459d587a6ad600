/** A kata's opening in small. All pictures share one cached file, which `npm run generate -- --openings` draws. */
import { pictureSize } from '#content/opening/picture-size.ts';

export const KataPicture = ({ slug }: { slug: string }) => (
  <svg className="kata-picture" viewBox={`0 0 ${pictureSize.width} ${pictureSize.height}`} aria-hidden="true">
    <use href={`/kata-pictures.svg#${slug}`} />
  </svg>
);
