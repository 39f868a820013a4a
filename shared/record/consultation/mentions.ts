/** The longest of `names` that `text` begins with, so that @王强 is not found in @王强生. */
const nameAt = (text: string, names: readonly string[]): string | undefined =>
  names
    .filter((name) => name !== '' && text.startsWith(name) && !/^[a-z]{2}/i.test(text.slice(name.length - 1)))
    .toSorted((a, b) => b.length - a.length)[0]

/** Splits text before each @, and finds the name that follows it. */
export const splitMentions = (
  text: string,
  names: readonly string[],
): { text: string; name: string | undefined }[] =>
  text
    .split(/(?=[@＠])/)
    .map((part) => ({ text: part, name: /^[@＠]/.test(part) ? nameAt(part.slice(1), names) : undefined }))

/**
 * The text for paper. A mention that only calls someone is dropped; one inside a sentence, as in 由@王芳负责, keeps
 * the name. E-mail addresses stay.
 */
export function withoutMentions(text: string, names: readonly string[]): string {
  let plain = ''
  for (const { text: part, name } of splitMentions(text, names)) {
    if (name === undefined) {
      plain += /[a-z\d]$/i.test(plain) ? part : part.replace(/^[@＠](?=\p{L})/u, '')
      continue
    }
    const rest = part.slice(name.length + 1)
    const followsSentence = /(^|[，。！？；,.!?;]|[^a-z\s]\s)\s*$/i.test(plain)
    const standsAlone = followsSentence && /^([\s，,：:。.]|$)/.test(rest)
    // The mention field puts a space after a name.
    plain += standsAlone ? rest.replace(/^[\s，,：:。.]+/, '') : name + rest.replace(/^ (?=[^\w@＠])/, '')
  }
  return plain === text ? text : plain.replace(/[\s，,]+$/, '')
}
