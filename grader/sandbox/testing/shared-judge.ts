/** What all the test files in a process share, because starting a sandbox, parsers and Python takes seconds. */
import { suiteFiles } from '#content/kata-files/suite-files.ts';
import { createJudge, type Judge, type JudgeOptions } from '#grader/judge.ts';
import { type Parser, sharedParser } from '../javascript/parser.ts';

/** What these judges have logged, which they do only for their own failures. */
export const complaints: string[] = [];

/** It outlasts each judge. */
const parser: Parser = { ...sharedParser, stop: () => Promise.resolve() };

/** A judge with a sandbox process of its own, for other katas or limits. Close it. */
export const judgeWith = (options: Partial<JudgeOptions>): Judge =>
  createJudge({ katas: suiteFiles(), children: 1, log: (line) => void complaints.push(line), parser, ...options });

/** The judge of the real katas. Do not close it: its processes end with ours. */
export const judge: Omit<Judge, 'close'> = judgeWith({});
