/** Finds the replacements that a side made throughout the plan, such as 2026 → 2027 or full-width punctuation. */
import { diffArrays } from 'diff'
import { type Node, ownText } from '../node.ts'
import { pairBlocks } from '../pair.ts'
import { hasFigure, isHan } from '../tokens.ts'

const MAX_EDIT_LENGTH = 400
/** How many characters on each side of a change can belong to the word that was searched for. */
const MAX_CONTEXT = 4

/** A change to a base block. `sideOffset` is where the new text is in `side`. */
export type TextSubstitution = {
  base: Node
  side: Node
  offset: number
  sideOffset: number
  removed: string
  inserted: string
}

/** `before + removed + after` was replaced by `before + inserted + after`, at each of `changes`. */
export type Substitution = {
  before: string
  removed: string
  inserted: string
  after: string
  changes: TextSubstitution[]
}

export const isYearNumber = (text: string): boolean => /^(?:19|20)\d\d$/u.test(text)
export const isPunctuation = (text: string): boolean => /^\p{P}+$/u.test(text)

const unitsOf = (text: string): string[] => text.match(/\d+|[A-Za-z]+|[^]/gu) ?? []
const classOf = (unit: string): number => (isPunctuation(unit) ? 0 : /\d/u.test(unit) ? 1 : 2)

const classes = (units: readonly string[]): string => units.map(classOf).join('')

/** Separates neighbouring changes of different kinds, as in `,职` → `，员`. */
function splitByClass(removed: readonly string[], inserted: readonly string[]): [string, string][] {
  if (classes(removed) !== classes(inserted)) return [[removed.join(''), inserted.join('')]]
  return Array.from(classes(removed).matchAll(/2+|./gu), ({ index, 0: run }) => [
    removed.slice(index, index + run.length).join(''),
    inserted.slice(index, index + run.length).join(''),
  ])
}

function changesBetween(base: Node, side: Node): TextSubstitution[] {
  const [before, after] = [ownText(base), ownText(side)]
  if (before === after) return []
  const parts = diffArrays(unitsOf(before), unitsOf(after), { maxEditLength: MAX_EDIT_LENGTH }) ?? []
  const changes: TextSubstitution[] = []
  let [offset, sideOffset] = [0, 0]
  for (const [index, part] of parts.entries()) {
    const [previous, next] = [parts[index - 1], parts[index + 1]]
    if (part.added && previous?.removed) continue
    const old = part.added ? [] : part.value
    const fresh = part.removed ? (next?.added ? next.value : []) : part.value
    for (const [removed, inserted] of part.added || part.removed
      ? splitByClass(old, fresh)
      : [[old.join(''), old.join('')] as const]) {
      if (removed !== inserted) changes.push({ base, side, offset, sideOffset, removed, inserted })
      offset += removed.length
      sideOffset += inserted.length
    }
  }
  return changes
}

/** The Chinese characters that all the changes have next to them. */
function commonContext(changes: readonly TextSubstitution[], step: -1 | 1): string[] {
  const context: string[] = []
  while (context.length < MAX_CONTEXT) {
    const [text = '', ...others] = new Set(
      changes.map(({ base, offset, removed }) =>
        ownText(base).charAt(
          step < 0 ? offset - 1 - context.length : offset + removed.length + context.length,
        ),
      ),
    )
    if (others.length > 0 || !isHan({ text })) break
    context.push(text)
  }
  return context
}

/** The shortest word that explains equal changes: most of its occurrences in the plan were changed. */
function explain(
  changes: TextSubstitution[],
  removed: string,
  inserted: string,
  plan: string,
): Substitution | null {
  const found = { before: '', removed, inserted, after: '', changes }
  if (isPunctuation(removed) && isPunctuation(inserted)) return /^[!-~]+$/u.test(removed) ? found : null
  // A number, a stop or a clause that is added belongs to its place, where the other side may have added its own.
  if (removed === '' && /[^\p{L}\s]/u.test(inserted)) return null
  if (changes.length < 2 || (removed + inserted).includes('\n')) return null
  const [left, right] = [commonContext(changes, -1), commonContext(changes, 1)]
  for (let width = 0; width <= MAX_CONTEXT; width++) {
    const [before, after] = [left.slice(0, width).reverse().join(''), right.slice(0, width).join('')]
    const word = before + removed + after
    if (word.length < 2 || plan.split(word).length - 1 >= 2 * changes.length) continue
    // A quantity and the words around it must agree, so changes to both stay a conflict.
    const isQuantity = [word, before + inserted + after].some(hasFigure)
    return isQuantity && !(isYearNumber(removed) && isYearNumber(inserted))
      ? null
      : { ...found, before, after }
  }
  return null
}

/** Both lists are text blocks in document order, those in cells included. */
export function findSubstitutions(base: readonly Node[], side: readonly Node[]): Substitution[] {
  const pairs = pairBlocks(base, side)
  const all = side.flatMap((node, index) => {
    const original = base[pairs[index] ?? -1]
    return original === undefined ? [] : changesBetween(original, node)
  })
  const groups = Map.groupBy(all, ({ removed, inserted }) => `${removed}\0${inserted}`)
  const plan = base.map(ownText).join('\n')
  return [...groups].flatMap(([key, changes]) => {
    const [removed = '', inserted = ''] = key.split('\0')
    return explain(changes, removed, inserted, plan) ?? []
  })
}
