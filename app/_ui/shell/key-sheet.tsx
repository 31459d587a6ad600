'use client';
/** What `?` shows: the keys that work here. */
import { Button } from '../controls/button.tsx';
import { Dialog } from '../controls/dialog.tsx';
import { useInExam } from './examinee.ts';
import {
  cohorts,
  diagram,
  everywhere,
  explanations,
  game,
  type KeyHelp,
  learner,
  marking,
  reviews,
  rule,
  solutions,
  verdict,
  viewer,
  workbench,
} from './key-help.ts';

export function KeySheet({ path, onClose }: { path: string; onClose: () => void }) {
  const inExam = useInExam();
  const afterPass = path.endsWith('/passed');
  // In an attempt, the viewer or a game covers the workbench without changing the address.
  const inGame = document.querySelector('.game') !== null;
  const inViewer = !inGame && document.querySelector('.viewer') !== null;
  const inWorkbench = path.startsWith('/katas/') && !afterPass && !inViewer && !inGame;
  return (
    <Dialog title="Keyboard shortcuts" onClose={onClose} className="w-[26rem]">
      {!inExam && <Section title="Everywhere" keys={everywhere} />}
      {inWorkbench && <Section title="Workbench" keys={workbench} />}
      {inWorkbench && <Section title="Diagram" keys={diagram} />}
      {(inWorkbench || /^\/submissions\/[^/]+$/.test(path)) && <Section title="Verdict" keys={verdict} />}
      {afterPass && <Section title="Solutions" keys={solutions} />}
      {inGame && <Section title="Moves" keys={game} />}
      {inViewer && <Section title="Execution" keys={viewer} />}
      {path.includes('/learners/') && <Section title="Learner" keys={learner} />}
      {/\/exams\/[^/]+\/[^/]+$/.test(path) && <Section title="Marking" keys={marking} />}
      {path.includes('/rules/') && <Section title="Rule" keys={rule} />}
      {/^\/reviews\/[^/]+$/.test(path) && <Section title="Reviews" keys={reviews} />}
      {path.startsWith('/reviews/explanations/') && <Section title="Sentences" keys={explanations} />}
      {/^\/cohorts\/[^/]+$/.test(path) && <Section title="Cohort" keys={cohorts} />}
      <Button className="mt-5" onClick={onClose}>
        Close <kbd translate="no">Esc</kbd>
      </Button>
    </Dialog>
  );
}

function Section({ title, keys }: { title: string; keys: readonly KeyHelp[] }) {
  return (
    <section className="mt-4">
      <h3 className="text-12 font-normal text-ink-3">{title}</h3>
      <dl>
        {keys.map(({ keys: strokes, does }) => (
          <div key={does} className="flex items-center border-b border-line py-1.5 text-13 last:border-b-0">
            <dd className="order-first flex-1">{does}</dd>
            <dt className="flex gap-1">
              {strokes.map((stroke) => (
                <kbd key={stroke} translate="no">
                  {stroke}
                </kbd>
              ))}
            </dt>
          </div>
        ))}
      </dl>
    </section>
  );
}
