import { answered, defineSuite, say } from 'quorum-dojo/kit';

export default defineSuite({
  request: ({ n, random }) => ({ operation: 'job', name: n, tasks: random.between(2, 3) }),
  always: {
    barrier({ requests, outputs }) {
      for (const job of requests) {
        const runs = outputs.filter(({ name }) => name === job.name);
        for (const [phase, next] of [runs.find((run) => run.phase === 1), job.reply].entries())
          if (
            next &&
            new Set(runs.filter((run) => run.phase === phase && run.order < next.order).map(({ task }) => task)).size <
              job.tasks
          )
            return say`Job ${job.name} went on ${next}, before all tasks of phase ${phase} had run.`;
      }
    },
    shared({ requests, outputs, faults }) {
      for (const job of faults.length === 0 ? requests.filter(({ reply }) => reply) : []) {
        const workers = outputs.filter(({ name }) => name === job.name).map(({ node }) => node);
        if (workers.length !== 2 * job.tasks || workers.includes(job.node) || new Set(workers).size < 2)
          return say`The job begun ${job} on node ${job.node} ran its tasks on the nodes ${workers}.`;
      }
    },
  },
  eventually: { answered },
});
