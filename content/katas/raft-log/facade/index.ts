import { remoteFacade } from '#grader/facade/remote/remote-facade.ts';

export default remoteFacade({
  Replica: {
    methods: {
      follow: 'synchronous',
      lead: 'synchronous',
      propose: 'synchronous',
      tick: 'synchronous',
      receive: 'synchronous',
    },
    fields: ['currentTerm', 'state', 'log', 'commitIndex'],
  },
});
