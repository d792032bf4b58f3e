// Checks of Go's driver pgx, which prepares each statement, takes the types of its parameters from the server, and sends values
// in binary. The server is PGHOST:PGPORT. A check that fails does not stop those after it.
package main

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"os"
	"reflect"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgtype"
	_ "github.com/jackc/pgx/v5/stdlib"
)

var ctx = context.Background()

func must[T any](value T, err error) T {
	succeed(err)
	return value
}

func succeed(err error) {
	if err != nil {
		panic(err)
	}
}

func expect(what string, found, expected any) {
	if !reflect.DeepEqual(found, expected) {
		panic(fmt.Sprintf("%s: found %v, expected %v", what, found, expected))
	}
}

func column[T any](conn *pgx.Conn, query string, arguments ...any) []T {
	return must(pgx.CollectRows(must(conn.Query(ctx, query, arguments...)), pgx.RowTo[T]))
}

type thing struct {
	ID       int64
	Small    int16
	Whole    float64
	Price    string
	Name     string
	Missing  *string
	Good     bool
	Born     time.Time
	Changed  time.Time
	Span     time.Duration
	Raw      []byte
	Code     pgtype.UUID
	Tags     []string
	Numbers  []int32
	Document map[string]any
}

var columns = []string{"id", "small", "whole", "price", "name", "missing", "good", "born", "changed", "span", "raw", "code", "tags", "numbers", "document"}

func newThing(id int64) thing {
	return thing{id, -32768, 1.1, "12.30", "Zoë's\t\\", nil, true, time.Date(1999, 12, 31, 0, 0, 0, 0, time.UTC),
		time.Date(1969, 7, 20, 20, 17, 40, 123456000, time.UTC), 90 * time.Minute, []byte{0, 255, '\''},
		pgtype.UUID{Bytes: [16]byte{0xff, 1, 15: 2}, Valid: true}, []string{"O'Neil", "D'Arcy", "", "NULL"}, []int32{1, -2},
		map[string]any{"a": []any{1.5, "b"}}}
}

func (t thing) values() []any {
	var price pgtype.Numeric
	succeed(price.Scan(t.Price))
	return []any{t.ID, t.Small, t.Whole, price, t.Name, t.Missing, t.Good, t.Born, t.Changed, t.Span, t.Raw, t.Code, t.Tags, t.Numbers, t.Document}
}

func expectThing(conn *pgx.Conn, id int64) {
	rows := must(conn.Query(ctx, "SELECT * FROM things WHERE id = $1", id))
	expect(fmt.Sprint("thing ", id), must(pgx.CollectOneRow(rows, pgx.RowToStructByName[thing])), newThing(id))
}

func makeTable(conn *pgx.Conn) {
	must(conn.Exec(ctx, `DROP SCHEMA IF EXISTS pgx_checks CASCADE; CREATE SCHEMA pgx_checks;
		CREATE TABLE things (id bigint NOT NULL, small smallint, whole float8, price numeric(10,2), name varchar(20), missing text, good boolean,
			born date, changed timestamp, span interval, raw bytea, code uuid, tags text[], numbers int[], document jsonb)`))
}

func roundTripInEachMode(conn *pgx.Conn) {
	const insert = "INSERT INTO things VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $9, $10, $11, $12, $13, $14, $15)"
	modes := []pgx.QueryExecMode{pgx.QueryExecModeCacheStatement, pgx.QueryExecModeCacheDescribe, pgx.QueryExecModeDescribeExec,
		pgx.QueryExecModeExec, pgx.QueryExecModeSimpleProtocol}
	for i, mode := range modes {
		values := newThing(int64(i)).values()
		// The last two modes do not know that a map is meant as JSON.
		if i >= 3 {
			values[14] = `{"a": [1.5, "b"]}`
		}
		expect("rows", must(conn.Exec(ctx, insert, append([]any{mode}, values...)...)).RowsAffected(), int64(1))
		expectThing(conn, int64(i))
	}
}

func inferParameterTypes(conn *pgx.Conn) {
	statement := must(conn.Prepare(ctx, "typed", "SELECT $1 + 1, sum(price) FROM things WHERE id = ANY($2) AND born < $3 AND name LIKE $4 || '%' LIMIT $5"))
	expect("parameters", statement.ParamOIDs, []uint32{pgtype.Int4OID, pgtype.Int8ArrayOID, pgtype.DateOID, pgtype.TextOID, pgtype.Int8OID})
	var next int32
	var total float64
	succeed(conn.QueryRow(ctx, "typed", 41, []int64{0, 1, 99}, time.Now(), "Zo", 1).Scan(&next, &total))
	expect("row", []any{next, total}, []any{int32(42), 24.6})
	moment := time.Date(2024, 2, 29, 12, 30, 0, 0, time.FixedZone("", 3600))
	expect("a moment", column[time.Time](conn, "SELECT $1::timestamptz + $2", moment, time.Hour)[0].Unix(), moment.Unix()+3600)
}

func copyFrom(conn *pgx.Conn) {
	source := pgx.CopyFromSlice(5000, func(i int) ([]any, error) { return newThing(int64(100 + i)).values(), nil })
	expect("rows", must(conn.CopyFrom(ctx, pgx.Identifier{"pgx_checks", "things"}, columns, source)), int64(5000))
	expectThing(conn, 100)
	expectThing(conn, 5099)
}

func sendBatch(conn *pgx.Conn) {
	batch := &pgx.Batch{}
	batch.Queue("INSERT INTO things (id) VALUES ($1)", -1)
	batch.Queue("UPDATE things SET small = $1 WHERE id = $2 RETURNING small + 1", 7, -1).QueryRow(func(row pgx.Row) error {
		var next int32
		err := row.Scan(&next)
		expect("returned", next, int32(8))
		return err
	})
	succeed(conn.SendBatch(ctx, batch).Close())
	batch = &pgx.Batch{}
	batch.Queue("INSERT INTO things (id) VALUES ($1)", -2)
	batch.Queue("INSERT INTO things (id) VALUES ($1)", nil)
	var failure *pgconn.PgError
	expect("the second batch fails", errors.As(conn.SendBatch(ctx, batch).Close(), &failure), true)
	expect("sqlstate", failure.Code, "23502")
	expect("left", column[int64](conn, "SELECT id FROM things WHERE id < 0"), []int64{-1})
}

func nestTransactions(conn *pgx.Conn) {
	outer := must(conn.BeginTx(ctx, pgx.TxOptions{IsoLevel: pgx.RepeatableRead}))
	must(outer.Exec(ctx, "INSERT INTO things (id) VALUES ($1)", -3))
	inner := must(outer.Begin(ctx))
	must(inner.Exec(ctx, "INSERT INTO things (id) VALUES ($1)", -4))
	succeed(inner.Rollback(ctx))
	succeed(outer.Commit(ctx))
	expect("left", column[int64](conn, "SELECT id FROM things WHERE id < -2"), []int64{-3})
}

func loadEnum(conn *pgx.Conn) {
	must(conn.Exec(ctx, "CREATE TYPE mood AS ENUM ('sad', 'fine', 'glad'); CREATE TABLE moods (mood mood)"))
	for _, name := range []string{"mood", "_mood"} {
		conn.TypeMap().RegisterType(must(conn.LoadType(ctx, name)))
	}
	must(conn.Exec(ctx, "INSERT INTO moods SELECT unnest($1::mood[])", []string{"glad", "sad", "fine"}))
	expect("rows", column[string](conn, "SELECT mood FROM moods WHERE mood > $1 ORDER BY mood", "sad"), []string{"fine", "glad"})
}

func useStandardInterface(*pgx.Conn) {
	db := must(sql.Open("pgx", ""))
	defer db.Close()
	rows := must(db.Query("SELECT price, name FROM pgx_checks.things WHERE id = $1", 1))
	defer rows.Close()
	types := must(rows.ColumnTypes())
	precision, scale, _ := types[0].DecimalSize()
	length, _ := types[1].Length()
	expect("types", []any{types[0].DatabaseTypeName(), precision, scale, length}, []any{"NUMERIC", int64(10), int64(2), int64(20)})
	expect("has a row", rows.Next(), true)
}

func passes(sentence string, check func(*pgx.Conn)) (passed bool) {
	defer func() {
		if failure := recover(); failure != nil {
			fmt.Printf("FAILED: pgx: %s: %v\n", sentence, failure)
		}
	}()
	conn := must(pgx.Connect(ctx, "search_path=pgx_checks"))
	defer conn.Close(ctx)
	check(conn)
	fmt.Println("passed: pgx:", sentence)
	return true
}

func main() {
	checks := []struct {
		sentence string
		run      func(*pgx.Conn)
	}{
		{"the table is made", makeTable},
		{"values come back unchanged in each mode", roundTripInEachMode},
		{"the server infers the types of parameters", inferParameterTypes},
		{"CopyFrom loads rows in binary", copyFrom},
		{"a batch takes effect as a whole or not at all", sendBatch},
		{"transactions nest", nestTransactions},
		{"an enum type is loaded from the catalog", loadEnum},
		{"database/sql sees the types of columns", useStandardInterface},
		{"all is removed", func(conn *pgx.Conn) { must(conn.Exec(ctx, "DROP SCHEMA pgx_checks CASCADE")) }},
	}
	status := 0
	for _, check := range checks {
		if !passes(check.sentence, check.run) {
			status = 1
		}
	}
	os.Exit(status)
}
