// One key for all, a watch while waiting, and a context that ends at the deadline. Any error ends the session.
package solution

import (
	"context"
	"time"

	"dojo/etcd"
)

func Campaign(ctx context.Context, env etcd.Env) {
	for ctx.Err() == nil {
		runSession(ctx, env)
		sleep(ctx, 300*time.Millisecond)
	}
}

// A session lasts as long as one lease can be proved alive. Its context ends with it.
type session struct {
	env      etcd.Env
	lease    etcd.LeaseID
	deadline time.Time
	expiry   *time.Timer
}

func runSession(ctx context.Context, env etcd.Env) {
	askedAt := time.Now()
	lease, err := env.Etcd.Grant(ctx, env.TTL)
	if err != nil {
		return
	}
	ctx, end := context.WithCancel(ctx)
	s := &session{env: env, lease: lease.ID, deadline: askedAt.Add(seconds(lease.TTL))}
	s.expiry = time.AfterFunc(time.Until(s.deadline), end)

	go func() {
		defer end()
		s.renew(ctx)
	}()
	s.campaign(ctx)

	end()
	s.expiry.Stop()
	env.Follow()
	cleanup, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
	defer cancel()
	// The key may be ours or not, and the revoke settles that. If it fails, the lease runs out.
	env.Etcd.Revoke(cleanup, lease.ID)
}

func (s *session) renew(ctx context.Context) {
	for {
		sleep(ctx, seconds(s.env.TTL)/3)
		sentAt := time.Now()
		lease, err := s.env.Etcd.KeepAliveOnce(ctx, s.lease)
		if err != nil || lease.TTL == 0 {
			return
		}
		s.deadline = sentAt.Add(seconds(lease.TTL))
		s.expiry.Reset(time.Until(s.deadline))
	}
}

// campaign returns when the session is over.
func (s *session) campaign(ctx context.Context) {
	key := s.env.Election
	for {
		answer, err := s.env.Etcd.Txn(ctx).
			If(etcd.Compare(etcd.CreateRevision(key), "=", 0)).
			Then(etcd.OpPut(key, s.env.ID, etcd.WithLease(s.lease))).
			Commit()
		// After a pause, an answer can come before the timer that is overdue.
		if err != nil || !time.Now().Before(s.deadline) {
			return
		}
		if answer.Succeeded {
			s.env.Lead(answer.Revision)
			<-ctx.Done()
			return
		}
		s.waitForChange(ctx, answer.Revision)
	}
}

// A broken watch is also a reason to look again.
func (s *session) waitForChange(ctx context.Context, after int64) {
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	<-s.env.Etcd.Watch(ctx, s.env.Election, etcd.WithRev(after+1))
}

func sleep(ctx context.Context, d time.Duration) {
	select {
	case <-time.After(d):
	case <-ctx.Done():
	}
}

func seconds(n int64) time.Duration { return time.Duration(n) * time.Second }
