/** Mutants with mistakes that are typical of Go. Each compiles. The slow run judges the first. */
import { mutants } from '#content/testing/mutants.ts';

export default mutants({
  'revokes-with-a-cancelled-context': {
    of: 'session-context.go',
    killedBy: 'hands-over',
    bug: 'It revokes with the context that has just ended, so the request is never sent.',
    edits: [['context.WithoutCancel(ctx)', 'ctx']],
  },
  'defers-following': {
    of: 'session-context.go',
    killedBy: 'follows-before-it-lets-go',
    bug: 'It defers `Follow`, which then runs only once the revoke has been answered.',
    edits: [['env.Follow()', 'defer env.Follow()']],
  },
  'trusts-the-context-after-a-pause': {
    of: 'session-context.go',
    killedBy: 'leads-with-a-claim',
    bug: 'It asks the context instead of the clock, but after a pause the winning answer comes before the timer.',
    edits: [['!time.Now().Before(s.deadline)', 'ctx.Err() != nil']],
  },
});
