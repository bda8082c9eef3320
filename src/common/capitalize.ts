/** A percentile, such as `p99`, keeps its small letter. */
export function capitalize(text: string): string {
  if (/^p[\d.]+ .*latency/.test(text)) return text;
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** Lowercases the first letter for use inside a sentence, unless it begins an acronym: `packet loss`, but `CPU limit`. */
export function uncapitalize(words: string): string {
  return /^[A-Z](?![A-Z])/.test(words) ? words[0]!.toLowerCase() + words.slice(1) : words;
}
