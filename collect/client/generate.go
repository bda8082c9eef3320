package main

import (
	"math/rand"
	"strings"
	"sync"
)

// Generator makes operations. The same configuration gives the same operations. Only what depends on earlier
// answers may differ: the value that a compare-and-set expects, and with fresh keys the key that is read.
type Generator struct {
	config Config

	mu         sync.Mutex
	random     *rand.Rand
	kinds      chooser
	keys       chooser
	next       Operation // has the ID and the Value for the next operation
	lists      []activeList
	nextKey    int64
	firstDueNs int64
}

// activeList is a list that operations append to. A full list is replaced by an empty one, so that reads stay fast.
type activeList struct{ key, appends int64 }

// NewGenerator returns a generator whose first operation has the ID 0. Registers have the keys 0 to keys.count-1. Lists
// and fresh registers have the keys from keys.count on.
func NewGenerator(config Config) *Generator {
	shares := config.Mix.shares()
	g := &Generator{
		config:  config,
		random:  rand.New(rand.NewSource(config.Seed)),
		kinds:   newChooser(shares[:]),
		keys:    keyChooser(config.Keys),
		next:    Operation{Value: config.FirstValue},
		lists:   make([]activeList, config.Keys.Count),
		nextKey: int64(2 * config.Keys.Count),
	}
	for i := range g.lists {
		g.lists[i].key = int64(config.Keys.Count + i)
	}
	return g
}

// Next returns the next operation. intended returns the time at which the operation is due. The generator is locked
// while intended is called, so that the IDs are in the order of these times.
func (g *Generator) Next(intended func() int64) *Operation {
	g.mu.Lock()
	defer g.mu.Unlock()
	op := &Operation{ID: g.next.ID, Kind: Kind(g.kinds.choose(g.random)), IntendedNs: intended()}
	if op.ID == 0 {
		g.firstDueNs = op.IntendedNs
	}
	g.next.ID++
	op.Padding = g.randomIn(g.config.ValueBytes)
	op.HasConstantPadding = g.config.ConstantPadding
	switch op.Kind {
	case Txn:
		op.Begin = "BEGIN " + strings.ToUpper(g.config.Transaction.Begin)
		op.Steps = make([]Step, g.randomIn(g.config.Transaction.Operations))
		for i := range op.Steps {
			op.Steps[i] = g.step()
		}
		return op
	case Append:
		op.Key = g.appendTo(g.keys.choose(g.random))
	case ReadList:
		op.Key = g.lists[g.keys.choose(g.random)].key
	default:
		op.Slot = int64(g.keys.choose(g.random))
		op.Key = op.Slot
		if op.Kind == Write && g.config.Keys.Fresh {
			op.Key = g.newKey()
		}
	}
	if op.isWrite() {
		op.Value = g.value()
	}
	return op
}

// SetMix changes the kinds of all further operations.
func (g *Generator) SetMix(mix MixConfig) {
	shares := mix.shares()
	g.kinds = newChooser(shares[:])
}

func (g *Generator) step() Step {
	slot := g.keys.choose(g.random)
	if g.random.Float64() >= g.config.Transaction.AppendShare {
		return Step{Key: g.lists[slot].key}
	}
	return Step{Append: true, Key: g.appendTo(slot), Value: g.value()}
}

func (g *Generator) appendTo(slot int) int64 {
	list := &g.lists[slot]
	if list.appends == g.config.ListLength {
		*list = activeList{key: g.newKey()}
	}
	list.appends++
	return list.key
}

func (g *Generator) newKey() int64 {
	g.nextKey++
	return g.nextKey - 1
}

func (g *Generator) value() int64 {
	value := g.next.Value
	g.next.Value++
	return value
}

func (g *Generator) randomIn(r RangeConfig) int { return r.Min + g.random.Intn(r.Max-r.Min+1) }
