// The client gohbase. test_hbase_clients.py describes the arguments.
package main

import (
	"context"
	"fmt"
	"io"
	"os"
	"regexp"
	"sync"
	"time"

	"github.com/tsuna/gohbase"
	"github.com/tsuna/gohbase/filter"
	"github.com/tsuna/gohbase/hrpc"
)

type option = func(hrpc.Call) error
type values = map[string]map[string][]byte

var (
	ctx       context.Context
	client    gohbase.Client
	table     string
	exception = regexp.MustCompile(`org\.apache\.[\w.]*Exception`)
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func text(value any, err error) string {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		if class := exception.FindString(err.Error()); class != "" {
			return class
		}
		return err.Error()
	}
	rows, isRows := value.([]*hrpc.Result)
	if row, isRow := value.(*hrpc.Result); isRow {
		rows = append(rows, row)
	} else if !isRows {
		return fmt.Sprint(value)
	}
	all := ""
	for _, row := range rows {
		all += "["
		for _, cell := range row.Cells {
			all += fmt.Sprintf(" %s/%s:%s=%q", cell.Row, cell.Family, cell.Qualifier, cell.Value)
			if *cell.Timestamp < 1000 {
				all += fmt.Sprint("@", *cell.Timestamp)
			}
		}
		all += "]"
	}
	return all
}

func show(label, answer string) { fmt.Printf("%s\t%s\n", label, answer) }

func cell(family, qualifier, value string) values { return values{family: {qualifier: []byte(value)}} }

func only(family string) option { return hrpc.Families(map[string][]string{family: nil}) }

func put(row string, cells values, options ...option) (*hrpc.Result, error) {
	return client.Put(must(hrpc.NewPutStr(ctx, table, row, cells, options...)))
}

func get(row string, options ...option) (*hrpc.Result, error) {
	return client.Get(must(hrpc.NewGetStr(ctx, table, row, options...)))
}

func increment(row, family string, amount int64) (int64, error) {
	return client.Increment(must(hrpc.NewIncStrSingle(ctx, table, row, family, "q", amount)))
}

func scan(start, stop string, options ...option) (rows []*hrpc.Result, err error) {
	for scanner := client.Scan(must(hrpc.NewScanRangeStr(ctx, table, start, stop, options...))); ; {
		row, err := scanner.Next()
		if err == io.EOF {
			return rows, nil
		} else if err != nil {
			return nil, err
		}
		rows = append(rows, row)
	}
}

// The client puts concurrent calls into one batch.
func together(calls int, call func(int) string) []string {
	answers := make([]string, calls)
	var group sync.WaitGroup
	for i := range calls {
		group.Add(1)
		go func() { defer group.Done(); answers[i] = call(i) }()
	}
	group.Wait()
	return answers
}

func rows() {
	show("puts", fmt.Sprint(together(9, func(i int) string {
		row := fmt.Sprint("r", i)
		return text(put(row, cell("f", "q", "old"), hrpc.TimestampUint64(1))) +
			text(put(row, values{"f": {"q": []byte(fmt.Sprint("v", i)), "z": []byte("z")}, "g": {"q": []byte("g")}}, hrpc.TimestampUint64(2)))
	})))
	show("get", text(get("r1", hrpc.MaxVersions(3))))
	show("get a time", text(get("r1", hrpc.TimeRangeUint64(0, 2), hrpc.SkipBatch())))
	show("gets, one of a missing family", fmt.Sprint(together(3, func(i int) string { return text(get("r1", only("fxg"[i:i+1]))) })))
	exists := must(hrpc.NewGetStr(ctx, table, "r1"))
	exists.ExistsOnly()
	show("exists", fmt.Sprint(*must(client.Get(exists)).Exists))
	equals := func(comparator filter.Comparator) *filter.CompareFilter {
		return filter.NewCompareFilter(filter.Equal, comparator)
	}
	for _, one := range []filter.Filter{
		filter.NewPrefixFilter([]byte("r4")), filter.NewFirstKeyOnlyFilter(), filter.NewKeyOnlyFilter(true), filter.NewPageFilter(1),
		filter.NewColumnPaginationFilter(1, 1, nil), filter.NewColumnRangeFilter([]byte("r"), nil, true, false), filter.NewInclusiveStopFilter([]byte("r3")),
		filter.NewRowFilter(equals(filter.NewRegexStringComparator("[27]$", 0, "UTF-8", "JAVA"))), filter.NewTimestampsFilter([]int64{1}),
		filter.NewList(filter.MustPassOne, filter.NewColumnPrefixFilter([]byte("z")), filter.NewValueFilter(equals(filter.NewSubstringComparator("5")))),
		filter.NewSingleColumnValueFilter([]byte("f"), []byte("q"), filter.Greater, filter.NewBinaryComparator(filter.NewByteArrayComparable([]byte("v6"))), true, true),
		filter.NewMultiRowRangeFilter([]*filter.RowRange{filter.NewRowRange([]byte("r1"), []byte("r2"), true, true), filter.NewRowRange([]byte("r6"), []byte("r8"), false, false)}),
		filter.NewFuzzyRowFilter([]*filter.BytesBytesPair{filter.NewBytesBytesPair([]byte("?5"), []byte{1, 0})}),
	} {
		show(fmt.Sprintf("scan with %T", one), text(scan("", "", hrpc.Filters(one))))
	}
	show("scan", text(scan("r2", "r7", hrpc.NumberOfRows(2))))
	show("reversed", text(scan("r9", "", only("g"), hrpc.Reversed(), hrpc.NumberOfRows(2))))
	show("reversed range", text(scan("r6", "r2", only("g"), hrpc.Reversed())))
	show("few bytes", text(scan("", "r4", hrpc.MaxResultSize(1))))
	show("page of each family", text(scan("", "r4", hrpc.MaxResultsPerColumnFamily(1), hrpc.ResultOffset(1))))
	show("scan of a missing family", text(scan("", "", only("x"))))
	show("increment", text(increment("n", "f", 5))+text(increment("n", "f", -7)))
	show("increment of text", text(increment("r1", "f", 1)))
	show("append", text(client.Append(must(hrpc.NewAppStr(ctx, table, "r1", cell("g", "q", "+"))))))
	for _, expected := range []string{"other", "", "v2"} {
		show("check and put", text(client.CheckAndPut(must(hrpc.NewPutStr(ctx, table, "r2", cell("g", "q", "put"))), "f", "q", []byte(expected))))
	}
	show("delete a row", text(client.Delete(must(hrpc.NewDelStr(ctx, table, "r3", nil)))))
	show("delete a family", text(client.Delete(must(hrpc.NewDelStr(ctx, table, "r4", values{"f": nil})))))
	show("delete a column", text(client.Delete(must(hrpc.NewDelStr(ctx, table, "r6", cell("f", "q", ""))))))
	show("delete a version", text(client.Delete(must(hrpc.NewDelStr(ctx, table, "r7", cell("f", "q", ""), hrpc.DeleteOneVersion())))))
	show("put to a missing family", text(put("r1", cell("x", "q", "v"))))
	show("all", text(scan("r", "", hrpc.MaxVersions(3))))
	must(put("large", cell("g", "q", string(make([]byte, 1<<20)))))
	show("large gets", fmt.Sprint(together(40, func(int) string { return fmt.Sprint(len(must(get("large")).Cells[0].Value)) })))
}

func scenario(admin gohbase.AdminClient) {
	name := []byte(table)
	create := func(splits ...[]byte) error {
		return admin.CreateTable(hrpc.NewCreateTable(ctx, name, map[string]map[string]string{"f": nil, "g": {"VERSIONS": "1"}}, hrpc.SplitKeys(splits)))
	}
	drop := func() string {
		return text("done", admin.DisableTable(hrpc.NewDisableTable(ctx, name))) + text("done", admin.DeleteTable(hrpc.NewDeleteTable(ctx, name)))
	}
	show("get of a missing table", text(get("r1")))
	show("servers", fmt.Sprint(len(must(admin.ClusterStatus()).LiveServers)))
	show("create", text("done", create([]byte("r3"), []byte("r6"))))
	show("create again", text("done", create()))
	for _, listed := range must(admin.ListTableNames(must(hrpc.NewListTableNames(ctx, hrpc.ListRegex(table))))) {
		show("list", fmt.Sprintf("%s:%s", listed.Namespace, listed.Qualifier))
	}
	rows()
	show("delete while enabled", text("done", admin.DeleteTable(hrpc.NewDeleteTable(ctx, name))))
	show("disable", text("done", admin.DisableTable(hrpc.NewDisableTable(ctx, name))))
	show("enable", text("done", admin.EnableTable(hrpc.NewEnableTable(ctx, name))))
	// Each new table's region must replace those in the client's cache.
	for range 4 {
		show("replace", drop()+text("done", create()))
		show("get of a new table", text(get("r1")))
	}
	show("delete", drop())
	show("get of a deleted table", text(get("r1")))
}

func main() {
	var cancel func()
	ctx, cancel = context.WithTimeout(context.Background(), 5*time.Minute)
	defer cancel()
	client, table = gohbase.NewClient(os.Args[1]), os.Args[3]
	if os.Args[2] == "scenario" {
		scenario(gohbase.NewAdminClient(os.Args[1]))
	}
	for count := 0; ; {
		if _, err := fmt.Scan(&count); err != nil {
			return
		}
		together(count, func(i int) string {
			return text(must(put(fmt.Sprintf("r%05d", i), cell("f", "q", string(make([]byte, 500))))), nil)
		})
		fmt.Println(len(must(scan("", "", only("f")))), len(must(scan("s", "", only("f"), hrpc.Reversed()))), must(increment("n", "g", 1)))
	}
}
