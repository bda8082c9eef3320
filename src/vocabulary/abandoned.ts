/**
 * The error of a request whose answer a stack's load ignored, because it came after the deadline. A write has it only in the captures of
 * releases up to 0.3.0, and may then have been acknowledged all the same.
 */
export const ABANDONED = 'not answered by its deadline';
