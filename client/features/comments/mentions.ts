import type { UserId } from '#shared/plan/ids.ts'
import { splitMentions } from '#shared/record/consultation/mentions.ts'
import { isProgramName } from '#shared/record/programs.ts'
import { MAX_MENTIONS } from '#shared/record/threads.ts'

export type Names = ReadonlyMap<UserId, string>

/** The text with the people it mentions, as an event holds them. A program cannot be mentioned. */
export function withMentions(text: string, names: Names): { text: string; mentions?: UserId[] } {
  const found = new Set(splitMentions(text, [...names.values()]).map(({ name }) => name))
  const mentions = [...names].flatMap(([id, name]) => (found.has(name) && !isProgramName(name) ? [id] : []))
  return mentions.length === 0 ? { text } : { text, mentions: mentions.slice(0, MAX_MENTIONS) }
}

/** The mention being typed at the caret. An @ inside an e-mail address does not count. */
export function mentionQuery(text: string, caret: number): { start: number; query: string } | null {
  const match = /(?<![a-z\d])[@＠]([\p{L}\d']{0,24})$/iu.exec(text.slice(0, caret))
  // Input methods separate syllables with an apostrophe.
  return match && { start: match.index, query: (match[1] ?? '').replaceAll("'", '') }
}
