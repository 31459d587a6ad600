/** The stage that a learner has reached in each kata that they are still building. */
import { Panel } from '#app/(teach)/cohorts/_panel/panel.tsx';
import type { KataStage } from '#server/summaries/learner/sheet.ts';

export function StagesPanel({ stages }: { stages: readonly KataStage[] }) {
  if (stages.length === 0) return null;
  return (
    <Panel id="stages" title="Stage reached">
      <ul className="lines">
        {stages.map(({ kata, kataTitle, title, number, of }) => (
          <li key={kata}>
            <span className="min-w-0 grow wrap-anywhere">
              <bdi>{kataTitle}</bdi>:{' '}
              <b>
                <bdi>{title}</bdi>
              </b>
            </span>
            <span className="shrink-0 text-ink-3">
              stage {number} of {of}
            </span>
          </li>
        ))}
      </ul>
    </Panel>
  );
}
