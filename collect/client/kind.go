package main

// Kind is the kind of an operation.
type Kind int

// Read, Write and Cas (compare-and-set) are for registers, which have one value. Append, ReadList and Txn are for
// lists.
const (
	Read Kind = iota
	Write
	Cas
	Append
	ReadList
	Txn
)

var kindNames = [...]string{"read", "write", "cas", "append", "read-list", "txn"}

func (k Kind) String() string { return kindNames[k] }

func (k Kind) isOnList() bool { return k >= Append }

// shares returns the shares in the order of the kinds.
func (m MixConfig) shares() [len(kindNames)]float64 {
	return [...]float64{m.Read, m.Write, m.Cas, m.Append, m.ReadList, m.Txn}
}

func (m MixConfig) usesRegisters() bool { return m.Read+m.Write+m.Cas > 0 }

func (m MixConfig) usesLists() bool { return m.Append+m.ReadList+m.Txn > 0 }
