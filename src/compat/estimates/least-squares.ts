/** A row of a matrix without its zeros. Nearly all of the design matrix is 0. */
interface SparseRow {
  readonly columns: readonly number[];
  readonly values: readonly number[];
}

/**
 * Fits `values` to a design matrix with `width` columns by least squares. A column gets the coefficient 0 if it is a linear combination of
 * earlier columns. Any other choice would give the same fitted values.
 */
export function leastSquares(rows: readonly SparseRow[], width: number, values: readonly number[]) {
  const normalMatrix = Array.from({ length: width }, () => new Float64Array(width));
  const rightHandSide = new Float64Array(width);
  rows.forEach((row, r) => {
    for (let a = 0; a < row.columns.length; a++) {
      const [column, value] = [row.columns[a]!, row.values[a]!];
      rightHandSide[column]! += value * values[r]!;
      for (let b = 0; b < row.columns.length; b++)
        normalMatrix[column]![row.columns[b]!]! += value * row.values[b]!;
    }
  });
  const inverse = invert(normalMatrix);
  const coefficients = Float64Array.from(inverse, (row) => dot(row, rightHandSide));
  const residuals = Float64Array.from(values, (value, i) => value - sparseDot(rows[i]!, coefficients));
  // the hat matrix tells how much each observation (column) counts in each fitted value (row)
  const hat = rows.map(() => new Float64Array(rows.length));
  for (const [i, row] of rows.entries()) {
    const product = Float64Array.from(inverse, (column) => sparseDot(row, column));
    // the hat matrix is symmetric, so compute only half of it
    for (let j = 0; j <= i; j++) hat[i]![j] = hat[j]![i] = sparseDot(rows[j]!, product);
  }
  return { coefficients, residuals, inverse, hat };
}

export function sparseDot({ columns, values }: SparseRow, other: Float64Array): number {
  let sum = 0;
  for (let k = 0; k < columns.length; k++) sum += values[k]! * other[columns[k]!]!;
  return sum;
}

/** A generalised inverse of a symmetric matrix by Gauss-Jordan elimination, column by column. */
function invert(matrix: readonly Float64Array[]): Float64Array[] {
  const n = matrix.length;
  // the right half begins as the identity matrix, and the elimination turns it into the inverse
  const rows = matrix.map((row, i) =>
    Float64Array.from({ length: 2 * n }, (_, j) => row[j] ?? Number(j === n + i)),
  );
  for (const [k, pivotRow] of rows.entries()) {
    const pivot = pivotRow[k]!;
    if (Math.abs(pivot) < 1e-9 * Math.max(1, Math.abs(matrix[k]![k]!))) {
      pivotRow.fill(0); // the column depends on earlier ones
      continue;
    }
    // nearly the whole row is 0, so skip the zeros
    const nonZeroColumns = [...pivotRow.keys()].filter((j) => pivotRow[j] !== 0);
    for (const j of nonZeroColumns) pivotRow[j]! /= pivot;
    for (const row of rows) {
      const factor = row[k]!;
      if (row === pivotRow || factor === 0) continue;
      for (const j of nonZeroColumns) row[j]! -= factor * pivotRow[j]!;
    }
  }
  return rows.map((row) => row.slice(n));
}

export function dot(a: ArrayLike<number>, b: ArrayLike<number>): number {
  let sum = 0;
  for (let i = 0; i < a.length; i++) sum += a[i]! * b[i]!;
  return sum;
}
