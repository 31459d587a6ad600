/** The checks of a folder's steps, as steps.md describes them and the judge takes them. */

/** What a step asks, although its stage does not hold yet. A stage's last step asks it besides. */
export interface FolderCheck {
  /** Its step's place in steps.md, from 1. */
  step: number;
  /** The id of the stage whose faults it has. */
  stage: string;
  /** Its step is that stage's last. */
  isLast?: true;
  /** Default: several of the kata's sizes. */
  nodes?: number;
  /** See `roundsOf`. Default: a few of the suite's requests, which may overlap. */
  requests?: string;
  /** The id of a scene, which it plays as written, instead of those. */
  scene?: string;
  /** The ids of the rules that must hold. */
  rules: readonly string[];
}

/** How many executions judge a check. */
export const schedulesPerCheck = 12;

export const checkRequestsMax = 10;

/** For an author, the judge offers a part with this name, which plays every check and nothing else. */
export const checksPart = 'steps';

/** The operations in a text such as `write + write, read`. A round's come together, once the round before is over. */
export const roundsOf = (requests: string): string[][] =>
  requests.split(',').map((round) => round.split('+').map((operation) => operation.trim()));
