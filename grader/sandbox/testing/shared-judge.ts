/**
 * One judge of the real katas for all the test files in a process, because starting its sandbox, parsers and Python
 * takes seconds. Do not close it: its processes end with ours.
 */
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { createJudge, type Judge } from '#grader/judge.ts';

/** What the judge has logged, which it does only for its own failures. */
export const complaints: string[] = [];

export const judge: Omit<Judge, 'close'> = createJudge({
  katas: suiteFiles(),
  children: 1,
  log: (line) => void complaints.push(line),
});
