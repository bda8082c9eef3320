package main

import (
	"math"
	"math/rand"
	"sort"
)

// chooser picks a random index. The weights say how likely each index is.
type chooser struct{ cumulativeWeights []float64 }

func newChooser(weights []float64) chooser {
	c := chooser{cumulativeWeights: make([]float64, len(weights))}
	sum := 0.0
	for i, weight := range weights {
		sum += weight
		c.cumulativeWeights[i] = sum
	}
	return c
}

func (c chooser) choose(random *rand.Rand) int {
	at := random.Float64() * c.cumulativeWeights[len(c.cumulativeWeights)-1]
	return sort.Search(len(c.cumulativeWeights)-1, func(i int) bool { return c.cumulativeWeights[i] > at })
}

// keyChooser returns a chooser of keys. With Zipf's law, the k-th key has the weight 1/k^exponent. Otherwise all keys
// have the same weight. math/rand also has a Zipf distribution, but only for exponents above 1.
func keyChooser(keys KeysConfig) chooser {
	weights := make([]float64, keys.Count)
	for i := range weights {
		weights[i] = 1
		if keys.Distribution == "zipf" {
			weights[i] = math.Pow(float64(i+1), -keys.Exponent)
		}
	}
	return newChooser(weights)
}
