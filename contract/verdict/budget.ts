/** How much of a budget a program used, in one of a folder kata's scenes. */
import { z } from 'zod';

/** Bytes are those of JSON in UTF-8. `bytesStored` is the most that the disks held, and the others are sums. */
export const costNames = ['messages', 'bytesSent', 'bytesStored'] as const;
export type CostName = (typeof costNames)[number];

/** A budget limits the nodes' total, the costliest node, or that total divided by the number of requests. */
export const budgetScopes = ['cluster', 'node', 'request'] as const;

export const budgetUseSchema = z.object({
  /** The rule's id. */
  rule: z.string(),
  /** The rule's goal, or else its title. */
  title: z.string(),
  cost: z.enum(costNames),
  per: z.enum(budgetScopes),
  max: z.number().nonnegative(),
  /** Set if only this group's nodes count. */
  group: z.string().optional(),
  /** The budget is broken if this exceeds `max`. It has at most one decimal place. */
  used: z.number().nonnegative(),
});
export type BudgetUse = z.infer<typeof budgetUseSchema>;

/** What a verdict shows in place of a trace. Its figures count from the first of `overTime`. */
export const budgetReportSchema = budgetUseSchema.extend({
  /** The scene's title. */
  scene: z.string(),
  /** Each node's own cost, which is not divided by the requests. */
  nodes: z.array(z.object({ id: z.number().int(), group: z.string().optional(), used: z.number().nonnegative() })),
  /** At most 61 points in the unit of `max`: the sum so far, or for `bytesStored` the most since the point before. */
  overTime: z.array(z.object({ at: z.number(), used: z.number().nonnegative() })),
});
export type BudgetReport = z.infer<typeof budgetReportSchema>;

/** By rule: the least and the most of its budget that a kata's solutions used, over the seeds of its check. */
export const solutionCostsSchema = z.record(z.string(), z.object({ least: z.number(), most: z.number() }));
export type SolutionCosts = z.infer<typeof solutionCostsSchema>;
