/** The Java starter, filled in. It makes the same calls as the Raft kata's solutions/plain.js. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export const starterFile = join(import.meta.dirname, '../../../public/examples/Raft.java');

const election = `
        final java.util.Set<Integer> votes = new java.util.HashSet<>();
        int election;
        int heartbeat;

        void start() {
            waitForLeader();
        }

        void receive(int from, Message message) {
            if (message.term() > currentTerm) follow(message.term());
            boolean current = message.term() == currentTerm;
            if (message instanceof RequestVote request) {
                boolean upToDate = request.lastLogTerm() > lastLogTerm()
                        || (request.lastLogTerm() == lastLogTerm() && request.lastLogIndex() >= lastLogIndex());
                boolean granted = current && upToDate && (votedFor == null || votedFor == from);
                if (granted) {
                    votedFor = from;
                    save();
                    waitForLeader();
                }
                environment.send(from, new RequestVoteReply(currentTerm, granted));
            } else if (message instanceof RequestVoteReply reply) {
                if (state == State.Candidate && current && reply.voteGranted()) count(from);
            } else if (message instanceof AppendEntries) {
                if (current) {
                    follow(currentTerm);
                    waitForLeader();
                }
                environment.send(from, new AppendEntriesReply(currentTerm, current));
            }
        }

        void follow(long term) {
            if (term > currentTerm) {
                currentTerm = term;
                votedFor = null;
                save();
            }
            if (state == State.Leader) {
                environment.clearTimer(heartbeat);
                waitForLeader();
            }
            state = State.Follower;
        }

        void waitForLeader() {
            double timeout = 150 + 150 * environment.random();
            environment.clearTimer(election);
            election = environment.setTimer(timeout, this::campaign);
        }

        void campaign() {
            state = State.Candidate;
            currentTerm++;
            votedFor = id;
            save();
            votes.clear();
            waitForLeader();
            for (int peer : environment.peers) {
                environment.send(peer, new RequestVote(currentTerm, id, lastLogIndex(), lastLogTerm()));
            }
            count(id);
        }

        void count(int voter) {
            votes.add(voter);
            if (votes.size() * 2 <= environment.peers.size() + 1) return;
            state = State.Leader;
            environment.clearTimer(election);
            beat();
        }

        void beat() {
            for (int peer : environment.peers) environment.send(peer, new AppendEntries(currentTerm, id));
            heartbeat = environment.setTimer(50, this::beat);
        }

`;

/** Replaces `start` and `receive`. */
export const javaNode = (): string =>
  readFileSync(starterFile, 'utf8').replace(/ *\/\*\* From here on[^]*?(?= {8}\/\*\* Writes term)/, () => election);
