import { foldScript, paddedPattern } from './fold.ts'
import type { Matches, SearchHit } from './hits.ts'

const MAX_TERMS = 8
const MAX_HITS = 20
const CONTEXT_BEFORE = 16
const SNIPPET_LENGTH = 80

export type SearchEntry = Pick<SearchHit, 'kind' | 'id'> & { text: string; normalized: string }

/** Folds width, case and script. Offsets are preserved. */
export const normalize = (text: string): string =>
  foldScript(text).replaceAll(/[！-～\p{Lu}]/gu, (char) => {
    const folded = char.normalize('NFKC').toLowerCase()
    return folded.length === char.length ? folded : char
  })

/** The query's space-separated terms, longest first. */
export const parseQuery = (query: string): string[] =>
  [...new Set(normalize(query).match(/\S+/gu))].toSorted((a, b) => b.length - a.length).slice(0, MAX_TERMS)

function snippetOf({ text, normalized }: SearchEntry, terms: readonly RegExp[]): string[] {
  const charStart = (at: number): number => ((text.codePointAt(at - 1) ?? 0) > 0xff_ff ? at - 1 : at)
  const first = Math.min(...terms.map((term) => normalized.search(term)))
  const start = charStart(Math.max(0, first - CONTEXT_BEFORE))
  const end = charStart(Math.min(text.length, start + SNIPPET_LENGTH))
  const parts: string[] = []
  let plain = start > 0 ? '…' : ''
  let at = start
  const anyTerm = new RegExp(terms.map(({ source }) => source).join('|'), 'uy')
  while (at < end) {
    anyTerm.lastIndex = at
    const length = at === charStart(at) ? anyTerm.exec(normalized)?.[0].length : undefined
    if (length === undefined) plain += text.charAt(at)
    else {
      parts.push(plain, text.slice(at, at + length))
      plain = ''
    }
    at += length ?? 1
  }
  return [...parts, at < text.length ? `${plain}…` : plain]
}

/**
 * Null unless every term occurs somewhere in the plan. Terms match as substrings, because Chinese has no word
 * boundaries. Entries with more of the terms come first.
 */
export function findMatches(entries: readonly SearchEntry[], terms: readonly string[]): Matches | null {
  const patterns = terms.map((term) => new RegExp(paddedPattern(term), 'u'))
  const matching = entries
    .map((entry) => ({ entry, found: patterns.filter((term) => term.test(entry.normalized)) }))
    .filter(({ found }) => found.length > 0)
  if (terms.length === 0 || new Set(matching.flatMap(({ found }) => found)).size < terms.length) return null
  const ranked = matching.toSorted((a, b) => b.found.length - a.found.length)
  // Capped per kind, so that a word that is frequent in the text does not hide the comments.
  const counts = { block: 0, comment: 0 }
  const hits = ranked
    .filter(({ entry }) => (counts[entry.kind] += 1) <= MAX_HITS)
    .map(({ entry, found }) => ({ kind: entry.kind, id: entry.id, snippet: snippetOf(entry, found) }))
  return { hits, total: matching.length }
}
