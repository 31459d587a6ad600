import { electionWorld } from '#content/families/election/world/visible.ts';
import { etcd } from './etcd.ts';

export default electionWorld(etcd);
