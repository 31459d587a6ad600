/** Mutants in Go. Each has one bug and names the rule that must kill it. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'closes-with-a-cancelled-context': {
    of: 'one-select.go',
    killedBy: 'stops',
    bug: 'It gives Close the context that the judge has cancelled, so nothing is sent.',
    edits: [['context.WithoutCancel(ctx)', 'ctx']],
  },
  'defers-in-reading-order': {
    of: 'one-select.go',
    killedBy: 'follows-before-it-lets-go',
    bug: 'It defers Follow before Close, so Close runs first.',
    edits: [
      [
        ['defer func() {', '\tenv.Follow()', '\tcloseSession(ctx, conn)', '}()'],
        ['defer env.Follow()', 'defer closeSession(ctx, conn)'],
      ],
    ],
  },
  'leader-waits-only-for-its-context': {
    of: 'one-select.go',
    killedBy: 'steps-down-in-time',
    bug: 'While it leads it waits only for ctx, so StateDisconnected stays in its channel.',
    edits: [['env.Lead(numberOf(queue[place]))', ['env.Lead(numberOf(queue[place]))', '<-ctx.Done()']]],
  },
});
