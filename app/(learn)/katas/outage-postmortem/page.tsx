/** The fourth kata's front page: why it exists, the outages to choose from, and the task. */
import { Grades } from '#app/(learn)/_course/grades.tsx';
import { publicKatas } from '#domain/kata/known-katas.ts';
import { readMaterial } from '#domain/kata/read-material.ts';
import { database } from '#server/database.ts';
import { listOwnGrades } from '#server/work/standing/progress.ts';
import type { Metadata } from 'next';
import { notFound } from 'next/navigation';
import { requireActor } from '#server/requests/session/session.ts';
import { PromptView } from '#ui/prompt/prompt-view.tsx';
import { ConceptsFold } from '#ui/prose/concept-list.tsx';
import { TopBar } from '#ui/shell/top-bar.tsx';
import { KataLine } from '../_prompt/kata-line.tsx';
import { promptParts } from '#ui/kata-text/prompt.tsx';
import { Incidents } from './_choose/incidents.tsx';
import { selectIncidents } from './_choose/select-incidents.ts';
import { Opening } from './_worked/opening.tsx';

const slug = 'outage-postmortem';

export const metadata: Metadata = { title: publicKatas.find(slug)?.title };

export default async function ChoosePage() {
  const kata = publicKatas.find(slug);
  if (!kata) notFound();
  const actor = await requireActor();
  const [material, choice, grades] = await Promise.all([
    readMaterial(database(), kata),
    selectIncidents(actor),
    listOwnGrades(actor, slug),
  ]);
  const texts = material.textsIn('typescript');
  const task = promptParts(texts.prompt, texts);
  return (
    <>
      <TopBar person={actor} />
      <main id="main" tabIndex={-1} className="page start-page outline-none" data-opening>
        <div className="start-head">
          <KataLine kata={kata} />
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
