package main

import "strconv"

// Operation is a request of a client, which may take several attempts.
type Operation struct {
	ID   int64
	Kind Kind
	// Key is the key of the register or list. A transaction has its keys in Steps.
	Key int64
	// Slot is the register that the generator chose. It differs from Key only with fresh keys.
	Slot int64
	// Value is the value to write or append. No two operations have the same value.
	Value int64
	// Expect is the value that a compare-and-set expects. It is the last value that the client saw before the first
	// attempt. Nil stands for a register that was never written.
	Expect      *int64
	ExpectKnown bool
	// Padding is the number of additional bytes to store with each value.
	Padding int
	// HasConstantPadding means that these bytes are the same in every write.
	HasConstantPadding bool
	Steps              []Step
	// Begin is the statement that begins a transaction, such as BEGIN IMMEDIATE.
	Begin string
	// IntendedNs is the time at which the operation is due.
	IntendedNs int64
}

// Step is one statement of a transaction: an append to a list, or a read of one.
type Step struct {
	Append bool
	Key    int64
	Value  int64
}

// isWrite returns whether the operation counts as a write. Every transaction counts, even if it only reads, because
// BEGIN IMMEDIATE, the default, keeps other writes out.
func (o *Operation) isWrite() bool {
	return o.Kind == Write || o.Kind == Cas || o.Kind == Append || o.Kind == Txn
}

// argument returns the column `argument` of attempts.csv, which is JSON.
func (o *Operation) argument() string {
	switch o.Kind {
	case Write, Append:
		return strconv.FormatInt(o.Value, 10)
	case Cas:
		return "[" + jsonInt(o.Expect) + "," + strconv.FormatInt(o.Value, 10) + "]"
	case Txn:
		return stepsJSON(o.Steps, nil)
	default:
		return ""
	}
}

// stepsJSON returns the steps of a transaction as JSON, with the lists that were read. Before the answer, reads is nil.
func stepsJSON(steps []Step, reads [][]int64) string {
	text := []byte{'['}
	for i, step := range steps {
		if i > 0 {
			text = append(text, ',')
		}
		key := strconv.FormatInt(step.Key, 10)
		if step.Append {
			text = append(text, `["append",`+key+","+strconv.FormatInt(step.Value, 10)+"]"...)
			continue
		}
		read := "null"
		if reads != nil {
			read = listJSON(reads[i])
		}
		text = append(text, `["r",`+key+","+read+"]"...)
	}
	return string(append(text, ']'))
}

func listJSON(elements []int64) string {
	text := []byte{'['}
	for i, element := range elements {
		if i > 0 {
			text = append(text, ',')
		}
		text = strconv.AppendInt(text, element, 10)
	}
	return string(append(text, ']'))
}

func jsonInt(value *int64) string {
	if value == nil {
		return "null"
	}
	return strconv.FormatInt(*value, 10)
}
