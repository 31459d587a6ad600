/** Judges an own kata's failures with today's versions. It changes no verdict: the kata's instructors decide on that. */
import { noteLine } from '#content/folder-files/check/report-lines.ts';
import { languageTraits } from '#contract/language/languages.ts';
import { counted } from '#contract/text/counted.ts';
import { minuteMs } from '#contract/time-units.ts';
import type { Verdict } from '#contract/verdict/verdict.ts';
import { unrestricted } from '#domain/work/access/reader.ts';
import { countUnjudged, listFailuresLeft, regradeMark } from '#domain/work/regrade/own-kata.ts';
import { judgeOnceMore } from '#domain/work/regrade/stored-failures.ts';
import { judgeOfVersion } from './own-judge.ts';
import type { TaskWork } from './task-work.ts';

/** A large regrade takes hours, so it lets other tasks go first after each `sliceMs`. It then goes on where it stopped. */
export const regradeKata =
  (sliceMs = minuteMs): TaskWork =>
  async (task, working) => {
    const { languages, takeTurn } = working;
    const regrade = unrestricted(working.database, 'regrade');
    const { kata } = task;
    const all = await listFailuresLeft(regrade, kata, task.id);
    const own = languages();
    const left = all.filter(({ language }) => !languageTraits[language].optional || own.includes(language));
    const steps = task.stepsDone + left.length;
    const mark = (verdict: Verdict): string => regradeMark(task.id, verdict);
    const untilMs = performance.now() + sliceMs;
    for (const [index, { id, version }] of left.entries()) {
      await takeTurn({ stepsDone: task.stepsDone + index, steps, lines: [] });
      if (index > 0 && performance.now() > untilMs) return 'unfinished';
      const judge = await judgeOfVersion(kata, version, working);
      await judgeOnceMore(regrade, { id, kata, part: null }, { judge, mark });
    }

    const lacking = all.length - left.length;
    const unjudged = await countUnjudged(regrade, task.id);
    const notes = [
      unjudged > 0 &&
        `The suite or the judge failed on ${counted(unjudged, 'submission')}. The next regrade tries again.`,
      lacking > 0 && `Not judged: ${counted(lacking, 'submission')} in a language that the judge lacks.`,
    ];
    return () => ({ outcome: 'judged', lines: notes.filter((note) => note !== false).map(noteLine) });
  };
