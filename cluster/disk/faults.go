package disk

// OpKind is a kind of disk operation.
type OpKind string

// The kinds.
const (
	OpOpen  OpKind = "open"
	OpRead  OpKind = "read"
	OpWrite OpKind = "write" // a transaction or a batch in a journal, with its fsync
)

// Op is an operation that a store is about to run.
type Op struct {
	Store string // pending, record, raft, vote or media
	Cell  string // empty for the pending set, which holds events of all cells
	Kind  OpKind
}

// Faults injects disk faults in tests and simulations. The zero value and nil inject none.
type Faults struct {
	// Before is called before each operation, on its goroutine and without any of bbolt's locks. The operation fails
	// with the error it returns (syscall.ENOSPC, EIO, EROFS) and hangs while it blocks. Several goroutines may call
	// it at once.
	Before func(Op) error
	// Committed is called after each transaction of a bbolt file. The error it returns is that of the last fsync: the
	// transaction fails, and is in the file all the same.
	Committed func(Op) error
	// Free returns the free space in bytes; nil: as the file system says.
	Free func() uint64
	// Ballast is the size of the ballast file; 0: BallastSize. Simulations of many stations in memory use less.
	Ballast int64
	// Journal is the size of journals; 0: JournalSize. Tests use less.
	Journal int64
}

func (d *Disk) journalSize() int64 {
	if d == nil || d.faults == nil || d.faults.Journal == 0 {
		return JournalSize
	}
	return d.faults.Journal
}

func (f *Faults) ballast() int64 {
	if f == nil || f.Ballast == 0 {
		return BallastSize
	}
	return f.Ballast
}

func (f *Faults) before(op Op) error {
	if f == nil || f.Before == nil {
		return nil
	}
	return f.Before(op)
}

func (d *Disk) committed(op Op) error {
	if d == nil || d.faults == nil || d.faults.Committed == nil {
		return nil
	}
	op.Kind = OpWrite
	return d.faults.Committed(op)
}
