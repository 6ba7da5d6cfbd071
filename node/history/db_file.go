package history

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"sync"
)

// ErrNotBuilt reports that the history is still being built from the record.
var ErrNotBuilt = errors.New("history is being rebuilt from the record")

// fileMode makes the file readable by the station only, as the record is: it holds what people wrote. SQLite gives its
// auxiliary files the same mode.
const fileMode = 0o600

// readers is how many queries may run at once, beside the writer.
const readers = 3

// dbFile is the SQLite file. Only the projection's goroutine opens and rebuilds it; others query it.
type dbFile struct {
	path string

	mu sync.RWMutex // read-locked during a query, so that the file is not closed meanwhile
	db *sql.DB      // nil: not open
}

// open opens the file. If it is missing, damaged, or of another schema or other tables, open replaces it by an empty one and
// returns true.
func (b *dbFile) open(tables string) (fresh bool, err error) {
	if err := b.openExisting(tables); err == nil {
		return false, nil
	}
	if err := b.remove(); err != nil {
		return false, err
	}
	if err := os.WriteFile(b.path, nil, fileMode); err != nil { // created here for its mode: SQLite would make it readable by everybody
		return false, err
	}
	db, err := connect(b.path)
	if err != nil {
		return false, err
	}
	_, err = db.Exec(fmt.Sprintf("BEGIN; %s INSERT INTO made VALUES (%s); PRAGMA user_version = %d; COMMIT", schema, quoted(tables), schemaVersion))
	if err != nil {
		return false, errors.Join(err, db.Close())
	}
	b.set(db)
	return true, nil
}

// openExisting opens the file if it is usable.
func (b *dbFile) openExisting(tables string) error {
	if _, err := os.Stat(b.path); err != nil {
		return err
	}
	db, err := connect(b.path)
	if err != nil {
		return err
	}
	if err := checkFile(db, tables); err != nil {
		return errors.Join(err, db.Close())
	}
	b.set(db)
	return nil
}

// checkFile returns why the file cannot be used.
func checkFile(db *sql.DB, tables string) error {
	var version int
	var said, of string
	if err := db.QueryRow("PRAGMA user_version").Scan(&version); err != nil {
		return err
	}
	if version != schemaVersion {
		return fmt.Errorf("its schema version is %d", version)
	}
	if err := db.QueryRow("PRAGMA quick_check(1)").Scan(&said); err != nil {
		return err
	}
	if said != "ok" {
		return errors.New(said)
	}
	if err := db.QueryRow("SELECT tables FROM made").Scan(&of); err != nil {
		return err
	}
	if of != tables {
		return errors.New("it was built with other tables")
	}
	return nil
}

// fileURI returns a path as SQLite's URI. Unescaped, a ? or # in a folder's name would end the path there, and the file
// would lie elsewhere.
func fileURI(path string) string { return "file:" + (&url.URL{Path: path}).EscapedPath() }

// connect opens a database. With synchronous=NORMAL a power cut may lose the last transactions, never their order; they are
// written again from the record. With secure_delete, what is deleted leaves the file's free space.
func connect(path string) (*sql.DB, error) {
	db, err := sql.Open("sqlite", fileURI(path)+"?_pragma=busy_timeout(5000)&_pragma=journal_mode(WAL)&_pragma=synchronous(NORMAL)&_pragma=secure_delete(ON)&_txlock=immediate")
	if err != nil {
		return nil, err
	}
	db.SetMaxOpenConns(readers + 1)
	db.SetMaxIdleConns(readers + 1)
	return db, nil
}

func (b *dbFile) set(db *sql.DB) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.db = db
}

// close closes the file.
func (b *dbFile) close() error {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.db == nil {
		return nil
	}
	err := b.db.Close()
	b.db = nil
	return err
}

// remove deletes the file and SQLite's auxiliary files.
func (b *dbFile) remove() error {
	errs := []error{b.close()}
	for _, end := range []string{"", "-wal", "-shm"} {
		if err := os.Remove(b.path + end); !errors.Is(err, fs.ErrNotExist) {
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}

// read runs f in a read transaction, which does not see later writes.
func (b *dbFile) read(ctx context.Context, f func(*sql.Tx) error) error {
	b.mu.RLock()
	defer b.mu.RUnlock()
	if b.db == nil {
		return ErrNotBuilt
	}
	return inTx(ctx, b.db, &sql.TxOptions{ReadOnly: true}, f)
}

func inTx(ctx context.Context, db *sql.DB, o *sql.TxOptions, f func(*sql.Tx) error) error {
	tx, err := db.BeginTx(ctx, o)
	if err != nil {
		return err
	}
	if err := f(tx); err != nil {
		return errors.Join(err, tx.Rollback())
	}
	return tx.Commit()
}

// preparedTx is a transaction that compiles each statement once: for one row that takes longer than running it.
type preparedTx struct {
	tx         *sql.Tx
	statements map[string]*sql.Stmt // closed with the transaction
}

func prepared(tx *sql.Tx) *preparedTx { return &preparedTx{tx, map[string]*sql.Stmt{}} }

func (p *preparedTx) statement(query string) (s *sql.Stmt, err error) {
	if s = p.statements[query]; s == nil {
		s, err = p.tx.Prepare(query)
		p.statements[query] = s
	}
	return s, err
}

func (p *preparedTx) exec(query string, args ...any) (sql.Result, error) {
	s, err := p.statement(query)
	if err != nil {
		return nil, err
	}
	return s.Exec(args...)
}

// scan reads the one row of a query; sql.ErrNoRows: it has none.
func (p *preparedTx) scan(into []any, query string, args ...any) error {
	s, err := p.statement(query)
	if err != nil {
		return err
	}
	return s.QueryRow(args...).Scan(into...)
}
