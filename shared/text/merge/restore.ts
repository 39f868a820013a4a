/** 恢复这处: the changes that put single blocks back as an earlier text had them, and leave every other edit alone. */
import type { Change as Difference } from '#shared/plan/difference.ts'
import { changesBetween } from './divide.ts'
import { idsOf as blockIds } from './node.ts'
import { LONG_PHRASE, PHRASE, phrasesOf, plainText } from './phrases.ts'
import { type Body, hasId } from './place.ts'
import type { Change } from './storedChange.ts'
import { isFigure, splitTokens } from './tokens.ts'

const idsOf = (entry: Difference): string[] =>
  entry.kind === 'added'
    ? []
    : entry.kind === 'removed'
      ? [entry.before.id]
      : [entry.before.id, entry.after.id]

/** Enough of a block's end to recognise it: a short word or a figure, and its stop. */
const ENDING = /\d*[\p{L}\d]{2}(?:\p{P}+(?=\n)|\n)/gu

const count = (text: string, words: string): number => text.split(words).length - 1
const wordsIn = (text: string): string[] => phrasesOf(text, 2).filter((word) => /^\p{L}+$/u.test(word))
/** Without the bare numbers that count a list. */
const figuresIn = (text: string): string[] =>
  splitTokens(text).filter((token) => isFigure({ text: token }) && !/^\d\d?$/u.test(token))

/** The changes that bring back words which survive in another block, as after a paste or a deletion across two. */
function findRepeating(changes: readonly Change[], earlier: Body, current: Body): Change[] {
  const ids = earlier.flatMap(blockIds)
  const [then, now, old] = [
    plainText(earlier),
    plainText(current),
    plainText(current.filter((node) => hasId(node, ids))),
  ]
  const [removed, added] = [
    plainText(changes.flatMap(({ from }) => from)),
    plainText(changes.flatMap(({ to }) => to)),
  ]
  const repeats = (words: string, text: string): boolean =>
    count(then, words) === 1 && text.includes(words) && count(added, words) > count(removed, words)
  // A join leaves the end of a block in front of the start of the next, wherever they were pasted since.
  const isJoined = (ending: string): boolean => {
    const next = then
      .slice(then.indexOf(ending) + ending.length)
      .trimStart()
      .slice(0, PHRASE)
    return next !== '' && repeats(ending, then) && now.includes(ending.trimEnd() + next)
  }
  const figures = [then, now, added, removed].map(figuresIn)
  // Plans repeat their figures, so one is too many only if the earlier text had fewer.
  const isSurplus = (figure: string): boolean => {
    const [had = 0, has = 0, plus = 0, minus = 0] = figures.map(
      (all) => all.filter((one) => one === figure).length,
    )
    return plus > minus && has + plus - minus > had
  }
  return changes.filter(({ cell, from, to, after, places }) => {
    // In the blocks beside it, one word or figure is enough.
    const index = current.findIndex((node) => hasId(node, from[0] ? blockIds(from[0]) : after.slice(0, 1)))
    const below = current.findIndex((node) => hasId(node, places?.[0]?.below.slice(0, 1) ?? []))
    const end = Math.max(index + Math.max(from.length, 1), from.length > 0 ? 0 : below) + 1
    const beside = index < 0 ? '' : plainText(current.slice(Math.max(0, index - 1), end))
    const endings = cell === null ? (plainText(to).match(ENDING) ?? []) : []
    return (
      phrasesOf(plainText(to), PHRASE).some((words) => words.length === PHRASE && repeats(words, now)) ||
      wordsIn(plainText(to)).some((word) => repeats(word, beside)) ||
      figuresIn(plainText(to)).some((figure) => figuresIn(beside).includes(figure) && isSurplus(figure)) ||
      endings.some((words) => repeats(words, old) || isJoined(words))
    )
  })
}

/**
 * The blocks that were not selected, if a change would drop words of them, or alter them without restoring any of the
 * `own` text. What a split or join has made of that text is restored with it.
 */
function findBystanders({ cell, from, to }: Change, selected: readonly string[], own: string): Body {
  const wanted = plainText(to)
  const hasOwn = (text: string): boolean =>
    phrasesOf(own, LONG_PHRASE).some((phrase) => text.includes(phrase))
  const isPaste = from.filter((old) => to.some((node) => hasId(node, blockIds(old)))).length > 1
  return from.filter((node) => {
    const text = plainText([node])
    if (cell !== null || hasId(node, selected) || (!isPaste && hasOwn(text))) return false
    const isDropped = (token: string): boolean =>
      /\p{L}/u.test(token) && count(text, token) > count(wanted, token)
    return (from.length === 1 && !hasOwn(wanted)) || splitTokens(text).some(isDropped)
  })
}

/** `entries` are from the diff between the two texts. A change that would repeat words is contested. */
export function restoringChanges(earlier: Body, current: Body, entries: readonly Difference[]): Change[] {
  const blocks = entries.flatMap(idsOf)
  const moved = entries.filter((entry) => entry.kind === 'changed' && entry.moved).flatMap(idsOf)
  const own = plainText(earlier.filter((node) => hasId(node, blocks)))
  // Bystanders are left out of both texts, so that nothing is matched with them.
  const divide = (spared: readonly string[]): Change[] => {
    const without = (body: Body): Body => body.filter((node) => !hasId(node, spared))
    const changes = changesBetween(without(current), without(earlier), { blocks, moved })
    const more = changes.flatMap((change) => findBystanders(change, blocks, own)).flatMap(blockIds)
    return more.some((id) => !spared.includes(id)) ? divide([...spared, ...more]) : changes
  }
  const changes = divide([])
  const repeating = findRepeating(changes, earlier, current)
  return changes.map((change) => (repeating.includes(change) ? { ...change, isContested: true } : change))
}
