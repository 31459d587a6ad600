/** `npx quorum-dojo katas`: what `grade` can judge. */
import { judgedKatas } from '#content/catalogue.ts';

for (const { slug, title, limitMinutes } of judgedKatas) console.log(`${slug.padEnd(24)}${title}, ${limitMinutes} min`);
