// Package table implements the rules of Get and Put, which all three stores share.
package table

import "6.5840/kvsrv1/rpc"

// Row is the state of one key.
type Row struct {
	Value   string
	Version rpc.Tversion
}

// Table holds keys with values and versions. Its zero value is an empty table.
type Table struct {
	Rows map[string]Row
}

// Get reads a key.
func (t *Table) Get(args rpc.GetArgs) rpc.GetReply {
	row, ok := t.Rows[args.Key]
	if !ok {
		return rpc.GetReply{Err: rpc.ErrNoKey}
	}
	return rpc.GetReply{Value: row.Value, Version: row.Version, Err: rpc.OK}
}

// Put writes a key if it has the expected version.
func (t *Table) Put(args rpc.PutArgs) rpc.PutReply {
	row, ok := t.Rows[args.Key]
	if !ok && args.Version != 0 {
		return rpc.PutReply{Err: rpc.ErrNoKey}
	}
	if args.Version != row.Version {
		return rpc.PutReply{Err: rpc.ErrVersion}
	}
	if t.Rows == nil {
		t.Rows = map[string]Row{}
	}
	t.Rows[args.Key] = Row{args.Value, args.Version + 1}
	return rpc.PutReply{Err: rpc.OK}
}
