/** An evening with the spotting drill: what is due, and something new. */
import { judgeSpotting } from '#content/spotting/judge-spotting.ts';
import { dailyStories } from '#content/spotting/next-stories.ts';
import { findStory } from '#content/spotting/stories/stories.ts';
import type { Step } from './learner.ts';
import { idAt } from './rows.ts';

const answersMost = 10;

export const spot: Step = ({ id: accountId, random, rows, spotted }, startedAt) => {
  let at = startedAt.getTime();
  for (const { id } of dailyStories(spotted, at).slice(0, answersMost)) {
    at += random.between(25, 90) * 1000;
    const vignette = findStory(id)!;
    const [first, ...others] = vignette.concepts;
    const picked = random.chance(0.7) ? [first, ...others] : [random.pick(vignette.tempting).id, ...others];
    const { right } = judgeSpotting(vignette, picked);
    const answeredAt = new Date(at);
    rows.spottings.push({ id: idAt(random, answeredAt), accountId, vignette: id, picked, right, answeredAt });
    spotted.push({ vignette: id, right, answeredAt: at });
  }
};
