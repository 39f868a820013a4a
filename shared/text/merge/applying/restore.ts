/** 恢复这处: the changes that put single blocks back as an earlier text had them, and leave every other edit alone. */
import type { BlockDifference } from '#shared/plan/compare/difference.ts'
import { changesBetween } from './divide.ts'
import { idsOf as blockIds } from '../node.ts'
import { LONG_PHRASE, phrasesOf, normalizedLines, spaced } from './phrases.ts'
import { type Body, hasId } from '../outline.ts'
import type { StoredChange } from '../storedChange.ts'
import { findRepeating } from './survivors.ts'
import { splitTokens } from '../tokens.ts'

const idsOf = (entry: BlockDifference): string[] =>
  entry.kind === 'added'
    ? []
    : entry.kind === 'removed'
      ? [entry.before.id]
      : [entry.before.id, entry.after.id]

const count = (text: string, token: string): number => text.split(spaced(token)).length - 1

/**
 * The blocks that were not selected, if a change would drop words of them, or alter them without restoring any of the
 * `own` text. What a split or join has made of that text is restored with it.
 */
function findBystanders({ cell, from, to }: StoredChange, selected: readonly string[], own: string): Body {
  const wanted = spaced(normalizedLines(to))
  const hasOwn = (text: string): boolean =>
    phrasesOf(own, LONG_PHRASE).some((phrase) => text.includes(phrase))
  const isPaste = from.filter((old) => to.some((node) => hasId(node, blockIds(old)))).length > 1
  return from.filter((node) => {
    const text = spaced(normalizedLines([node]))
    if (cell !== null || hasId(node, selected) || (!isPaste && hasOwn(text))) return false
    const isDropped = (token: string): boolean =>
      /\p{L}/u.test(token) && count(text, token) > count(wanted, token)
    return (from.length === 1 && !hasOwn(wanted)) || splitTokens(normalizedLines([node])).some(isDropped)
  })
}

/** `entries` are from the diff between the two texts. A change that would repeat words is contested. */
export function restoringChanges(
  earlier: Body,
  current: Body,
  entries: readonly BlockDifference[],
): StoredChange[] {
  const blocks = entries.flatMap(idsOf)
  const moved = entries.filter((entry) => entry.kind === 'changed' && entry.moved).flatMap(idsOf)
  const own = normalizedLines(earlier.filter((node) => hasId(node, blocks)))
  // Bystanders are left out of both texts, so that nothing is matched with them.
  const divide = (spared: readonly string[]): StoredChange[] => {
    const without = (body: Body): Body => body.filter((node) => !hasId(node, spared))
    const changes = changesBetween(without(current), without(earlier), { blocks, moved })
    const more = changes.flatMap((change) => findBystanders(change, blocks, own)).flatMap(blockIds)
    return more.some((id) => !spared.includes(id)) ? divide([...spared, ...more]) : changes
  }
  const changes = divide([])
  const repeating = findRepeating(changes, earlier, current)
  return changes.map((change) => (repeating.includes(change) ? { ...change, isContested: true } : change))
}
