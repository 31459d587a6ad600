/** The fourth kata's front page: why it exists, the outages to choose from, and the task. */
import { Grades } from '#app/(learn)/_course/grades.tsx';
import { listOwnGrades } from '#server/work/standing/own-grades.ts';
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { catalogue, findKata } from '#content/catalogue.ts';
import { numberOf } from '#content/kata-definition/numbering.ts';
import { readKataTexts } from '#content/kata-files/read-kata.ts';
import { requireActor } from '#server/requests/session/session.ts';
import { PromptView } from '#ui/prompt/prompt-view.tsx';
import { ConceptsFold } from '#ui/prose/concept-list.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { promptParts } from '../_prompt/prompt.tsx';
import { Incidents } from './_choose/incidents.tsx';
import { selectIncidents } from './_choose/select-incidents.ts';
import { Opening } from './_worked/opening.tsx';

const slug = 'outage-postmortem';

export const metadata: Metadata = { title: findKata(slug)?.title };

export default async function ChoosePage() {
  const kata = findKata(slug);
  if (kata?.status !== 'open') notFound();
  const actor = await requireActor();
  const [{ prompt }, choice, grades] = await Promise.all([
    readKataTexts(slug),
    selectIncidents(actor),
    listOwnGrades(actor, slug),
  ]);
  const task = promptParts(prompt);
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page start-page outline-none" data-opening>
        <div className="start-head">
          <p className="text-13 text-ink-3">
            Kata {numberOf(kata, catalogue)} · {kata.title}
          </p>
          <h1 className="mt-1">{task.title}</h1>
          <Grades grades={grades} />
          <Opening folded={choice.isSolved || choice.open !== null} />
        </div>
        <div className="start-panel static">
          <Incidents {...choice} />
        </div>
        <section id="task" className="start-task start-sheet self-start" aria-label="Task">
          <PromptView parts={task} wide>
            <ConceptsFold />
          </PromptView>
        </section>
      </main>
    </>
  );
}
