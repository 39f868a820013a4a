import { foldScript, paddedPattern } from '#shared/record/search/fold.ts'
import type { Query } from './search.ts'

/** Null for an empty text. Kept apart from the plugin, so that the editor loads without the table of scripts. */
export function createQuery(text: string, matchCase: boolean): Query | null {
  if (text === '') return null
  const pattern = new RegExp(paddedPattern(foldScript(text)), matchCase ? 'gu' : 'giu')
  return (block) =>
    Array.from(foldScript(block).matchAll(pattern), ({ index, 0: found }) => ({
      from: index,
      to: index + found.length,
    }))
}
