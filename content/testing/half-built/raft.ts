/** A node of Raft's election that lacks its later stages. */
import type { Unbuilding } from './cuts.ts';

export const raft: Unbuilding = {
  solutions: { javascript: 'class-with-fields.ts', python: 'figure-two.py', go: 'after-func.go' },
  steps: [
    // It compares no logs.
    {
      holds: 4,
      javascript: [['return this.isUpToDate(request);', 'return true;']],
      python: [[/return \(request\.last_log_term.*/, 'return True']],
      go: [[/index, term := n\.logEnd\(\)\s+return .*/, 'return true']],
    },
    // It saves nothing.
    {
      holds: 3,
      javascript: [[/ +this\.save\(\);\n/g, '']],
      python: [[/ +self\.save\(\)\n/g, '']],
      go: [[/\t+n\.env\.Save\(.*\n/g, '']],
    },
    // It expects no message from an earlier term.
    {
      holds: 2,
      javascript: [
        [/ +if \((message\.term !==|request\.term <) this\.currentTerm\).*\n/g, ''],
        ['success = message.term === this.currentTerm', 'success = true'],
      ],
      python: [
        [' and message.term == self.current_term', ''],
        [/if request\.term < self\.current_term:\s+return False\s+/, ''],
        ['success = message.term == self.current_term', 'success = True'],
      ],
      go: [
        [' && m.Term == n.CurrentTerm', ''],
        [/if m\.Term < n\.CurrentTerm {[^}]*}\s+/, ''],
        ['success := m.Term == n.CurrentTerm', 'success := true'],
      ],
    },
    // It follows its first leader for ever.
    {
      holds: 1,
      javascript: [[/('Follower';\s+)this\.resetElectionTimer/, '$1this.stopElectionTimer']],
      python: [[/("Follower"\s+)self\.reset_election_timer/, '$1self.stop_election_timer']],
      go: [[/(raft\.Follower\s+)n\.awaitLeader/, '$1n.timer.Stop']],
    },
  ],
};
