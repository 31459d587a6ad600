import type { Finding } from '#grader/check/finding.ts';
import { durableBeforeSend } from '../rules/terms.ts';
import { savedVoteIsOfSavedTerm, voteNeedsUpToDateLog } from '../rules/votes.ts';

export const diskRules = [durableBeforeSend.id, savedVoteIsOfSavedTerm.id];

/**
 * Whether an execution goes on after this breach. A node without a disk breaks a rule with its first message, and must
 * still face the whole of the earlier stages.
 */
export const canWait = (rule: string, { stage }: Finding): boolean =>
  stage === 'logs' || rule === voteNeedsUpToDateLog.id || diskRules.includes(rule);
