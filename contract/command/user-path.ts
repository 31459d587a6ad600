import { resolve } from 'node:path';

/** Resolves a path from the folder in which the user typed the command. npm or ops/bootstrap.cjs sets INIT_CWD to that. */
export const userPath = (typed: string): string => resolve(process.env.INIT_CWD ?? '.', typed);
