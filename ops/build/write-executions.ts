/** Writes the executions that pages show. They are committed, because a machine that serves pages may have no judge. */
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { createJudge } from '#grader/judge.ts';
import { writeExample } from './judge-example.ts';
import { writeOpenings } from './judge-openings.ts';

export async function writeExecutions(
  wanted: { frontDoor: boolean; openings: boolean },
  log: (line: string) => void,
): Promise<void> {
  const judge = createJudge({ katas: suiteFiles(), children: 1, log });
  try {
    if (wanted.frontDoor) await writeExample(judge, log);
    if (wanted.openings) await writeOpenings(judge, log);
  } finally {
    await judge.close();
  }
}
