// Google's Go client creates a table, and reads and changes it.
package main

import (
	"bytes"
	"context"
	"fmt"
	"log"
	"math/rand"
	"os"
	"strings"

	"cloud.google.com/go/bigtable"
	"google.golang.org/api/option"
	"google.golang.org/grpc"
	"google.golang.org/grpc/codes"
	"google.golang.org/grpc/credentials/insecure"
	"google.golang.org/grpc/status"
)

var ctx = context.Background()

func check(err error) {
	if err != nil {
		log.Panic(err)
	}
}

func must[T any](value T, err error) T {
	check(err)
	return value
}

func expect[T comparable](expected, found T) {
	if expected != found {
		log.Panicf("expected %v, found %v", expected, found)
	}
}

func set(family, column string, milliseconds bigtable.Timestamp, value string) *bigtable.Mutation {
	mutation := bigtable.NewMutation()
	mutation.Set(family, column, milliseconds*1000, []byte(value))
	return mutation
}

func values(table *bigtable.Table, rows bigtable.RowSet, options ...bigtable.ReadOption) string {
	var found []string
	check(table.ReadRows(ctx, rows, func(row bigtable.Row) bool {
		for _, cell := range append(row["f"], row["g"]...) {
			found = append(found, string(cell.Value))
		}
		return true
	}, options...))
	return strings.Join(found, " ")
}

func main() {
	admin := must(bigtable.NewAdminClient(ctx, "p", "i"))
	sum := bigtable.AggregateType{Input: bigtable.Int64Type{}, Aggregator: bigtable.SumAggregator{}}
	check(admin.CreateTableFromConf(ctx, &bigtable.TableConf{TableID: "go", SplitKeys: []string{"b"},
		ColumnFamilies: map[string]bigtable.Family{"f": {}, "g": {}, "sum": {ValueType: sum}}}))
	config := bigtable.ClientConfig{MetricsProvider: bigtable.NoopMetricsProvider{}, DisableDirectAccess: true}
	table := must(bigtable.NewClientWithConfig(ctx, "p", "i", config)).Open("go")
	all := bigtable.InfiniteRange("")

	failures := must(table.ApplyBulk(ctx, []string{"a", "a", "a", "a", "b", "b", "c"}, []*bigtable.Mutation{set("f", "x", 2, "2"),
		set("f", "x", 1, "1"), set("f", "y", 1, "3"), set("g", "z", 1, "4"), set("unknown", "x", 1, "9"), set("f", "x", 1, "5"), set("g", "z", 3, "6")}))
	expect(codes.NotFound, status.Code(failures[4]))
	expect("2 1 3 4 5 6", values(table, all))
	expect("6 5 2 1 3 4", values(table, all, bigtable.ReverseScan()))
	expect("5 6", values(table, bigtable.NewOpenClosedRange("a", "c")))
	expect("1 3", values(table, all, bigtable.RowFilter(bigtable.ChainFilters(bigtable.CellsPerRowOffsetFilter(1), bigtable.CellsPerRowLimitFilter(2)))))
	expect("b", must(table.SampleRowKeys(ctx))[0])

	check(admin.SetGCPolicy(ctx, "go", "f", bigtable.MaxVersionsPolicy(1)))
	expect("2 3 4 5 6", values(table, all))
	expect(3, len(must(admin.TableInfo(ctx, "go")).FamilyInfos))

	for _, value := range []string{"7", "8"} {
		var matched bool
		check(table.Apply(ctx, "d", bigtable.NewCondMutation(bigtable.PassAllFilter(), nil, set("f", "x", 1, value)), bigtable.GetCondMutationResult(&matched)))
		expect(value == "8", matched)
	}
	appending := bigtable.NewReadModifyWrite()
	appending.AppendValue("f", "x", []byte("8"))
	expect("78", string(must(table.ApplyReadModifyWrite(ctx, "d", appending))["f"][0].Value))
	for _, amount := range []int64{3, 4} {
		adding := bigtable.NewMutation()
		adding.AddIntToCell("sum", "n", 0, amount)
		check(table.Apply(ctx, "e", adding))
	}
	expect("\x00\x00\x00\x00\x00\x00\x00\x07", string(must(table.ReadRow(ctx, "e"))["sum"][0].Value))

	large := make([]byte, 10<<20)
	rand.New(rand.NewSource(1)).Read(large)
	wide := string(large[:200000])
	for column := range 10 {
		check(table.Apply(ctx, "wide", set("f", fmt.Sprint(column), 1, wide)))
	}
	expect(true, values(table, bigtable.RowList{"d", "wide"}) == "78"+strings.Repeat(" "+wide, 10))

	// The client needs each row in one reply, and its connection to an emulator accepts only 4 MiB.
	check(table.Apply(ctx, "large", set("f", "x", 1, string(large))))
	_, err := table.ReadRow(ctx, "large")
	expect(codes.ResourceExhausted, status.Code(err))
	connection := must(grpc.NewClient(os.Getenv("BIGTABLE_EMULATOR_HOST"), grpc.WithTransportCredentials(insecure.NewCredentials()),
		grpc.WithDefaultCallOptions(grpc.MaxCallRecvMsgSize(256<<20))))
	table = must(bigtable.NewClientWithConfig(ctx, "p", "i", config, option.WithGRPCConn(connection))).Open("go")
	expect(true, bytes.Equal(large, must(table.ReadRow(ctx, "large"))["f"][0].Value))

	check(admin.DropRowRange(ctx, "go", "a"))
	expect("5 6", values(table, bigtable.NewRange("", "d")))
	check(admin.WaitForReplication(ctx, "go"))
	check(admin.DeleteTable(ctx, "go"))
	_, err = table.ReadRow(ctx, "b")
	expect(codes.NotFound, status.Code(err))
	fmt.Println("passed")
}
