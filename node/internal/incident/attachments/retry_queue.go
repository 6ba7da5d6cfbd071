package attachments

import (
	"cmp"
	"container/heap"
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"hivemesh/alerts"
	"hivemesh/cluster/retry"
)

// retryQueue runs tasks that need other stations, one per hash, and retries each until it succeeds.
type retryQueue struct {
	parallel     int           // tasks running at once
	backoff      retry.Backoff // the wait after a failure
	timeout      time.Duration // limits one attempt, so that a task without reachable stations does not delay others
	cleanupEvery time.Duration // how often cleanup is called
	cleanup      func()

	wake chan struct{}
	stop context.CancelFunc
	done chan struct{}

	mu      sync.Mutex
	tasks   map[alerts.Hash]*retryTask
	busy    int
	waiting taskHeap // by the time of the next attempt; also holds tasks that were replaced since
	ready   taskHeap // whose time has come, those with the fewest failures first
}

type retryTask struct {
	hash alerts.Hash
	do   func(context.Context) error
	next time.Time
	wait time.Duration
	busy bool
}

// taskHeap is a heap of tasks, the first of which comes before all others.
type taskHeap struct {
	tasks  []*retryTask
	before func(a, b *retryTask) bool
}

func (h taskHeap) Len() int           { return len(h.tasks) }
func (h taskHeap) Less(a, b int) bool { return h.before(h.tasks[a], h.tasks[b]) }
func (h taskHeap) Swap(a, b int)      { h.tasks[a], h.tasks[b] = h.tasks[b], h.tasks[a] }
func (h *taskHeap) Push(t any)        { h.tasks = append(h.tasks, t.(*retryTask)) }

func (h *taskHeap) Pop() any {
	last := len(h.tasks) - 1
	t := h.tasks[last]
	h.tasks[last], h.tasks = nil, h.tasks[:last]
	return t
}

// start runs tasks until close.
func (q *retryQueue) start() {
	ctx, stop := context.WithCancel(context.Background())
	q.stop = stop
	go q.run(ctx)
}

func (q *retryQueue) close() error {
	q.stop()
	<-q.done
	return nil
}

func newRetryQueue(parallel int, backoff retry.Backoff, within time.Duration) *retryQueue {
	return &retryQueue{
		parallel: parallel, backoff: backoff, timeout: within, cleanupEvery: sweepEvery, cleanup: func() {},
		wake: make(chan struct{}, 1), done: make(chan struct{}), tasks: map[alerts.Hash]*retryTask{},
		waiting: taskHeap{before: func(a, b *retryTask) bool { return a.next.Before(b.next) }},
		ready: taskHeap{before: func(a, b *retryTask) bool {
			return cmp.Or(cmp.Compare(a.wait, b.wait), a.next.Compare(b.next), slices.Compare(a.hash[:], b.hash[:])) < 0
		}},
	}
}

// schedule runs do for h after a delay and replaces the task that h had.
func (q *retryQueue) schedule(h alerts.Hash, after time.Duration, do func(context.Context) error) {
	q.mu.Lock()
	defer q.mu.Unlock()
	job := &retryTask{hash: h, do: do, next: time.Now().Add(after), wait: q.backoff.First}
	if old := q.tasks[h]; old != nil && old.busy {
		job.busy = true // never two at once for one hash: the older might finish last
	} else {
		heap.Push(&q.waiting, job)
	}
	q.tasks[h] = job
	if !job.busy && q.waiting.tasks[0] == job { // else run wakes for an earlier one
		q.wakeUp()
	}
}

// cancel drops the task of h unless it is running.
func (q *retryQueue) cancel(h alerts.Hash) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if job := q.tasks[h]; job != nil && !job.busy {
		delete(q.tasks, h) // nextTask passes over what is left in the heaps
	}
}

// has reports whether h has a task.
func (q *retryQueue) has(h alerts.Hash) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.tasks[h] != nil
}

func (q *retryQueue) wakeUp() {
	select {
	case q.wake <- struct{}{}:
	default:
	}
}

func (q *retryQueue) run(ctx context.Context) {
	defer close(q.done)
	var wg sync.WaitGroup
	defer wg.Wait()
	cleanup := time.NewTicker(q.cleanupEvery)
	defer cleanup.Stop()
	for {
		job, wait := q.nextTask()
		if job != nil {
			wg.Go(func() { q.runTask(ctx, job) })
			continue
		}
		select {
		case <-ctx.Done():
			return
		case <-q.wake:
		case <-time.After(wait):
		case <-cleanup.C:
			q.cleanup()
		}
	}
}

// nextTask returns the task to run now, those with the fewest failures first, or how long to wait for one.
func (q *retryQueue) nextTask() (job *retryTask, wait time.Duration) {
	q.mu.Lock()
	defer q.mu.Unlock()
	now := time.Now()
	for q.waiting.Len() > 0 {
		first := q.waiting.tasks[0]
		if q.tasks[first.hash] != first { // nearly all are cancelled: none is worth waking for
			heap.Pop(&q.waiting)
		} else if !first.next.After(now) {
			heap.Push(&q.ready, heap.Pop(&q.waiting))
		} else {
			break
		}
	}
	for q.busy < q.parallel && q.ready.Len() > 0 {
		job := heap.Pop(&q.ready).(*retryTask)
		if q.tasks[job.hash] == job {
			job.busy = true
			q.busy++
			return job, 0
		}
	}
	if q.busy < q.parallel && q.waiting.Len() > 0 {
		return nil, q.waiting.tasks[0].next.Sub(now)
	}
	return nil, q.backoff.Longest // the first task to finish wakes run
}

func (q *retryQueue) runTask(ctx context.Context, job *retryTask) {
	within, cancel := context.WithTimeout(ctx, q.timeout)
	err := job.do(within)
	cancel()
	q.mu.Lock()
	defer q.mu.Unlock()
	defer q.wakeUp()
	q.busy--
	switch now := q.tasks[job.hash]; {
	case now != job: // replaced meanwhile
		now.busy = false
		heap.Push(&q.waiting, now)
	case err == nil:
		delete(q.tasks, job.hash)
	default:
		job.busy, job.next, job.wait = false, time.Now().Add(job.wait), q.backoff.Next(job.wait)
		heap.Push(&q.waiting, job)
	}
}

// backoffShare makes a task with backoff wait at least 1/backoffShare of the time since its first attempt.
const backoffShare = 8

var errNotYet = errors.New("not tried again yet")

// withBackoff makes attempts ever rarer the longer they fail: each costs connections to several stations over metered
// links.
func withBackoff(do func(context.Context) error) func(context.Context) error {
	var first, last time.Time
	return func(ctx context.Context) error {
		now := time.Now()
		if first.IsZero() {
			first = now
		}
		if !last.IsZero() && now.Sub(last) < now.Sub(first)/backoffShare {
			return errNotYet
		}
		last = now
		return do(ctx)
	}
}
