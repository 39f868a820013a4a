import type { UserId } from '../../../shared/plan/ids.ts'
import { MAX_MENTIONS } from '../../../shared/record/threads.ts'

export type Names = ReadonlyMap<UserId, string>

/** Splits text before each @. `name` is the longest name that follows it, so @王强 is not found in @王强生. */
export function splitMentions(
  text: string,
  names: readonly string[],
): { text: string; name: string | undefined }[] {
  const longestFirst = names.toSorted((a, b) => b.length - a.length)
  return text.split(/(?=[@＠])/).map((part) => ({
    text: part,
    name: /^[@＠]/.test(part)
      ? longestFirst.find((name) => part.startsWith(name, 1) && !/^[a-z]{2}/i.test(part.slice(name.length)))
      : undefined,
  }))
}

/** The text with the people it mentions, as an event holds them. */
export function withMentions(text: string, names: Names): { text: string; mentions?: UserId[] } {
  const found = new Set(splitMentions(text, [...names.values()]).map(({ name }) => name))
  const mentions = [...names].flatMap(([id, name]) => (found.has(name) ? [id] : []))
  return mentions.length === 0 ? { text } : { text, mentions: mentions.slice(0, MAX_MENTIONS) }
}

/** The mention being typed at the caret. An @ inside an e-mail address does not count. */
export function mentionQuery(text: string, caret: number): { start: number; query: string } | null {
  const match = /(?<![a-z\d])[@＠]([\p{L}\d']{0,24})$/iu.exec(text.slice(0, caret))
  // Input methods separate syllables with an apostrophe.
  return match && { start: match.index, query: (match[1] ?? '').replaceAll("'", '') }
}
