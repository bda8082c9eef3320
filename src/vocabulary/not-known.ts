/** The placeholder in a required column if the value is not known for an imported run. */
export const NOT_KNOWN = 'unknown';
