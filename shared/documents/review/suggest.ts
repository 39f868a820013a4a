/** The one builder of suggestions. A source says which text it started from, and which it wants. */
import { strToU8 } from 'fflate'
import { MAX_COMMENT_LENGTH, MAX_JSON_BYTES } from '#shared/plan/validation/limits.ts'
import type { Decisions } from '#shared/plan/decisions/decisions.ts'
import { suggestedText, type Thread } from '#shared/record/threads.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { applyChanges } from '#shared/text/merge/applying/change.ts'
import { applyToPlan } from '#shared/writing/merge/applyToPlan.ts'
import { divideByRows } from '#shared/writing/merge/divideByRows.ts'
import { leavesOf } from '#shared/text/merge/applying/leaves.ts'
import { withoutListConversions } from '#shared/text/merge/merging/listNumbers.ts'
import { at, type Node, ownText } from '#shared/text/merge/node.ts'
import { patchText, trimCommon } from '#shared/text/merge/applying/patchText.ts'
import { plainPatch } from '#shared/text/merge/applying/plainPatch.ts'
import { changesMonth } from '#shared/text/merge/applying/comparison.ts'
import type { StoredChange } from '#shared/text/merge/storedChange.ts'
import { type Based, withBase } from '#shared/text/merge/applying/wording.ts'
import { splitAfterPunctuation } from './align.ts'
import type { CurrentText } from './currentText.ts'

/** A wording where that can express the change, because it is also drawn in the text. */
type Content = (Based & { suggestion: string }) | { anchor: Anchor; patch: StoredChange }

export type ReviewSuggestion = {
  content: Content
  change: StoredChange
  /** A colleague changed the same words after the source's base was taken. */
  contested: boolean
  passage: number
}

export const exceedsEventSize = (content: object): boolean =>
  strToU8(JSON.stringify(content)).length > MAX_JSON_BYTES - 16 * 1024

/** Equal for two suggestions of the same thing. */
export const suggestionKey = (thread: Pick<Thread, 'anchor' | 'suggestion' | 'patch'>): string =>
  JSON.stringify([thread.anchor?.block, thread.anchor?.before, suggestedText(thread)])

/** A suggested wording on the changed clauses; null if they are blank, too long or on several lines. */
function wordingOf(
  current: CurrentText,
  passage: number,
  text: string,
  { tasks }: StoredChange,
): Content | null {
  const leaf = at(current.leaves, passage)
  const own = leaf.text
  const clauses = splitAfterPunctuation(own)
  const { start, before } = trimCommon(clauses, splitAfterPunctuation(text))
  // An insertion needs a neighbouring clause to quote.
  const first = before.length === 0 ? Math.max(0, start - 1) : start
  let from = clauses.slice(0, first).join('').length
  const to = clauses.slice(0, first + Math.max(1, before.length)).join('').length
  const end = text.length - (own.length - to)
  while (from < end && own[from] === text[from] && /\s/u.test(own.charAt(from))) from++
  const [anchor, suggestion] = [current.anchorAt(passage, from, to), text.slice(from, end)]
  if (anchor?.quote !== own.slice(from, to) || suggestion.length > MAX_COMMENT_LENGTH) return null
  if (/[\r\n]/u.test(anchor.quote + suggestion)) return null
  const based = withBase(anchor, leaf, from)
  return { ...based, base: { ...based.base, ...(tasks && { tasks }) }, suggestion }
}

/** The first text block that a change alters, or the one above the place of new and moved blocks. */
function passageOf(current: CurrentText, { cell, from, to, after, move, places = [] }: StoredChange): number {
  const [old, now] = [leavesOf(from, cell), leavesOf(to, cell)]
  const { start, before } = trimCommon(old, now, ({ id, text }) => id + text)
  const own = move.length > 0 ? undefined : (before[0] ?? old[start - 1] ?? old[0])
  if (own) return current.linesOf(own.id).find(([, { text }]) => text === own.text)?.[0] ?? -1
  const { above = after, unsettled = [] } = places[0] ?? {}
  const candidates = cell === null ? above.filter((id) => !unsettled.includes(id)) : [cell]
  return candidates.map((id) => current.linesOf(id).at(-1)).find(Boolean)?.[0] ?? 0
}

/** False for a change of formats or blank lines only. */
function isShown(change: StoredChange): boolean {
  const { before, after } = patchText(plainPatch(change))
  return after.trim() !== (change.move.length > 0 ? '' : before.trim())
}

function contentOf(current: CurrentText, change: StoredChange, passage: number): Content {
  const patch = plainPatch(change)
  const { from, to, move } = patch
  const [now] = to
  const isReworded =
    move.length === 0 && from.length === 1 && to.length === 1 && from[0]?.runs[0] && now?.runs[0]
  // A wording cannot carry a task's new month.
  const isInWords = isReworded && passage >= 0 && !changesMonth(now, from[0])
  const wording = isInWords ? wordingOf(current, passage, ownText(now), change) : null
  return wording ?? { anchor: current.anchorNear(passage), patch }
}

/** Usually one. None if the text has the change already. */
function suggestionsOf(current: CurrentText, change: StoredChange): ReviewSuggestion[] {
  const isIntact = leavesOf(change.from, change.cell).every((own) =>
    current.linesOf(own.id).some(([, { text }]) => text === own.text),
  )
  const rebased = isIntact ? null : applyToPlan([change], { front: {}, body: current.body })
  const result = rebased ?? applyChanges([change], current.body)
  if (result.outcome === 'unchanged') return []
  const tree = rebased && ('forced' in rebased ? rebased.forced : rebased.tree)
  // Where colleagues edited its blocks, a suggestion shows the wanted words against today's.
  const today = tree === null ? [change] : divideByRows(current.body, tree.body).filter(isShown)
  // A change that is refused is shown even if forcing it would do nothing: its words may be in another block.
  return (today.length === 0 && 'forced' in result ? [change] : today).map((one) => {
    const passage = passageOf(current, one)
    return {
      content: contentOf(current, one, passage),
      change: one,
      passage,
      contested: 'forced' in result,
    }
  })
}

/** The independent changes from `base` to `wanted`, each as suggestions on the current text. */
export function* suggestChanges(
  current: CurrentText,
  base: readonly Node[],
  wanted: readonly Node[],
  renames?: Decisions,
): Generator<{ change: StoredChange; suggestions: ReviewSuggestion[] }> {
  for (const change of divideByRows(base, withoutListConversions(base, wanted), renames))
    if (isShown(change)) yield { change, suggestions: suggestionsOf(current, change) }
}

export const suggestionsFor = (...texts: Parameters<typeof suggestChanges>): ReviewSuggestion[] =>
  [...suggestChanges(...texts)].flatMap(({ suggestions }) => suggestions)
