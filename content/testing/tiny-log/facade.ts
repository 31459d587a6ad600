import { remoteFacade } from '#grader/facade/remote/remote-facade.ts';

export default remoteFacade({
  Replica: {
    methods: { lead: 'synchronous', propose: 'synchronous', receive: 'synchronous' },
    fields: ['currentTerm', 'state', 'log', 'commitIndex'],
  },
});
