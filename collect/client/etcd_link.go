//go:build etcd

package main

import (
	"context"
	"database/sql/driver"
	"fmt"
	"sort"
	"strconv"
	"strings"

	"go.etcd.io/etcd/api/v3/mvccpb"
	clientv3 "go.etcd.io/etcd/client/v3"
)

// Register 3 is the key register/3. The value 17 in list 3 is a key such as list/3/17/5042, which ends with
// the time of the attempt. The order of a list is the order in which etcd created its keys.
const (
	registerPrefix = "register/"
	listPrefix     = "list/"
	// paddingSeparator separates the number in a value from its padding.
	paddingSeparator = "\x00"
)

type link struct{ *Cluster }

// Do is called with one operation, never with a batch.
func (l *link) Do(ctx context.Context, ops ...*Operation) []Reply {
	replies := make([]Reply, len(ops))
	for i, op := range ops {
		sent := l.clock.Now()
		replies[i] = l.doOperation(ctx, op)
		if replies[i].Reason != Unsent {
			replies[i].SentNs = sent
		}
	}
	return replies
}

func (l *link) doOperation(ctx context.Context, op *Operation) Reply {
	switch op.Kind {
	case Read:
		response, err := l.get(ctx, registerKey(op.Key))
		if err != nil {
			return replyForError(err)
		}
		reply := Reply{}
		if len(response.Kvs) == 1 {
			value := decodeValue(string(response.Kvs[0].Value))
			reply.Value = &value
		}
		reply.Result = jsonInt(reply.Value)
		return reply
	case Write:
		_, err := l.client().Put(ctx, registerKey(op.Key), encodeValue(op, op.Value))
		return replyForError(err)
	case Cas:
		response, err := l.client().Txn(ctx).If(expectedValueConditions(op)...).Then(clientv3.OpPut(registerKey(op.Key), encodeValue(op, op.Value))).Commit()
		if err != nil {
			return replyForError(err)
		}
		return Reply{Result: strconv.FormatBool(response.Succeeded)}
	case Append:
		_, err := l.client().Put(ctx, l.elementKey(op.Key, op.Value), encodeValue(op, op.Value))
		return replyForError(err)
	case ReadList:
		response, err := l.get(ctx, listKey(op.Key), clientv3.WithPrefix())
		if err != nil {
			return replyForError(err)
		}
		return Reply{Result: listJSON(elements(response.Kvs))}
	default:
		return l.transaction(ctx, op)
	}
}

// transaction sends all steps in one request. A read sees the appends of earlier steps.
func (l *link) transaction(ctx context.Context, op *Operation) Reply {
	steps := make([]clientv3.Op, len(op.Steps))
	for i, step := range op.Steps {
		if step.Append {
			steps[i] = clientv3.OpPut(l.elementKey(step.Key, step.Value), encodeValue(op, step.Value))
		} else {
			steps[i] = clientv3.OpGet(listKey(step.Key), clientv3.WithPrefix())
		}
	}
	response, err := l.client().Txn(ctx).Then(steps...).Commit()
	if err != nil {
		return replyForError(err)
	}
	reads := make([][]int64, len(op.Steps))
	for i, answer := range response.Responses {
		if read := answer.GetResponseRange(); read != nil {
			reads[i] = elements(read.Kvs)
		}
	}
	return Reply{Result: stepsJSON(op.Steps, reads)}
}

// expectedValueConditions returns conditions that are true if the register has the expected number, with any padding.
func expectedValueConditions(op *Operation) []clientv3.Cmp {
	key := registerKey(op.Key)
	if op.Expect == nil {
		return []clientv3.Cmp{clientv3.Compare(clientv3.CreateRevision(key), "=", 0)}
	}
	expected := strconv.FormatInt(*op.Expect, 10)
	return []clientv3.Cmp{
		clientv3.Compare(clientv3.Value(key), ">", expected),
		clientv3.Compare(clientv3.Value(key), "<", expected+"\x01"),
	}
}

func registerKey(key int64) string { return registerPrefix + strconv.FormatInt(key, 10) }
func listKey(key int64) string     { return listPrefix + strconv.FormatInt(key, 10) + "/" }

// elementKey returns a new key for each attempt, so that a repeated append adds a second element, as in other databases.
// With the same key, etcd would keep only one element, and the checker could call the second append lost.
func (l *link) elementKey(key, value int64) string {
	return fmt.Sprintf("%s%d/%d", listKey(key), value, l.clock.Now())
}

func encodeValue(op *Operation, number int64) string {
	return strconv.FormatInt(number, 10) + paddingSeparator + string(paddingBytes(op))
}

func decodeValue(value string) int64 {
	text, _, _ := strings.Cut(value, paddingSeparator)
	n, _ := strconv.ParseInt(text, 10, 64)
	return n
}

// elements returns the elements of a list in the order of their appends. Elements that one transaction appended have
// the same revision. They are sorted by their values, because later values are larger.
func elements(kvs []*mvccpb.KeyValue) []int64 {
	sort.Slice(kvs, func(a, b int) bool {
		if kvs[a].CreateRevision != kvs[b].CreateRevision {
			return kvs[a].CreateRevision < kvs[b].CreateRevision
		}
		return decodeValue(string(kvs[a].Value)) < decodeValue(string(kvs[b].Value))
	})
	values := make([]int64, len(kvs))
	for i, kv := range kvs {
		values[i] = decodeValue(string(kv.Value))
	}
	return values
}

// Prepare and Begin are never called. Close has nothing to do, because all links share a client.

func (l *link) Prepare(string) (driver.Stmt, error) { return nil, driver.ErrSkip }
func (l *link) Begin() (driver.Tx, error)           { return nil, driver.ErrSkip }
func (l *link) Close() error                        { return nil }
