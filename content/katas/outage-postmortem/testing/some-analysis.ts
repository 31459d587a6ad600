/** Complete analyses of any incident. */
import { knownClaims } from '../claims.ts';
import { keyOf } from '../keys/keys.ts';
import { questions } from '../questions.ts';
import { goodGithubAnalysis } from '../samples/good-github-2018-10-21.ts';

/** Its claims are right if the incident is listed, and its text resembles no other incident's. */
export function someAnalysis(incident: string): typeof goodGithubAnalysis {
  const right = keyOf(incident)?.questions.flatMap((key, index) => key.right.slice(0, questions[index]!.picks));
  const name = incident.replaceAll('-', '');
  return {
    ...goodGithubAnalysis,
    incident,
    answers: questions.map(() => `Then ${name} failed. `.repeat(25)),
    claims: right ? knownClaims(right) : goodGithubAnalysis.claims,
  };
}

/** For GitHub's outage of 2018: bandwidth, drifting clocks, no election, and so on. */
export const wrongClaims = [
  'bandwidth',
  'clean-restart',
  'clock',
  'late',
  'no-consensus',
  'physical-clocks',
  'idempotency',
];
