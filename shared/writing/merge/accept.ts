/** Accepts a suggestion: turns what it stores into a change, and applies that or says what is in the way. */
import type * as Y from 'yjs'
import { paragraphNumber, withoutParagraphNumber } from '#shared/plan/numbering/paragraphNumbers.ts'
import type { Anchor } from '#shared/text/anchorSchema.ts'
import { NODES, TEXT_BLOCKS } from '#shared/text/schema.ts'
import { type WordingEdit, wordingEditsBetween } from '#shared/text/suggestion.ts'
import { changeKindOf } from '#shared/text/merge/applying/changeKind.ts'
import { leavesOf } from '#shared/text/merge/applying/leaves.ts'
import { idsOf, type Node, ownText, sameValue, textOf } from '#shared/text/merge/node.ts'
import { patchText, trimCommon } from '#shared/text/merge/applying/patchText.ts'
import { plainNodes } from '#shared/text/merge/applying/plainPatch.ts'
import type { StoredChange } from '#shared/text/merge/storedChange.ts'
import { readTree, type Tree } from '#shared/text/merge/tree.ts'
import { nodeWithText } from '#shared/text/merge/applying/nodeWithText.ts'
import { type Based, findWording, withBase } from '#shared/text/merge/applying/wording.ts'
import { writeTree } from '#shared/text/merge/write.ts'
import { applyToPlan, type PlanChange } from './applyToPlan.ts'

type Body = readonly Node[]

export type StoredSuggestion = {
  anchor: Anchor | null
  suggestion?: string | undefined
  base?: Based['base'] | undefined
  patch?: StoredChange | undefined
  fromDraft?: object | undefined
}

/**
 * Why a suggestion was not applied. `changed`: its words were edited since. `uncertain`: its place is a guess.
 * Both come with a preview of accepting it anyway; `place` is the heading and the line above.
 */
export type SuggestionObstacle =
  | { outcome: 'missing' }
  | { outcome: 'changed' | 'uncertain'; before: string; after: string; place: string[] }
export type SuggestionResult = { outcome: 'applied' } | { outcome: 'unchanged' } | SuggestionObstacle

/** An anchor stores 32 characters on each side of its quote, or 31 rather than half an emoji. So much context may be cut off. */
const CUT_CONTEXT = 31

/** Widens a deletion to the punctuation that it would strand. Deleting 慰问 from 走访，慰问。 also deletes the comma. */
function withStrayPunctuation(text: string, edit: WordingEdit): WordingEdit {
  const [before, after] = [text.slice(0, edit.from), text.slice(edit.to)]
  if (edit.insert !== '') return edit
  const startsSentence = /(?:^|[。！？：（(])$/u.test(before) || paragraphNumber(text)?.text === before
  if (startsSentence) return /^[，、；。,;]/u.test(after) ? { ...edit, to: edit.to + 1 } : edit
  if (/[，、；,;]$/u.test(before) && /^(?:[，、；。！？,;.）)]|$)/u.test(after))
    return { ...edit, from: edit.from - 1 }
  return edit
}

/** The change that a suggested wording makes in its block. Words typed in 建议模式 are exact; a comment's wording is tidied. */
function changeOf(body: Body, { anchor, base }: Based, wording: string, isExact: boolean): StoredChange {
  const { block, offset, ...place } = base
  const [plain = block] = plainNodes([block])
  const text = ownText(plain)
  // The stored block has no formats. It takes today's, so that a word which replaces a bold one is bold.
  const now = leavesOf(body).find(
    ({ node, cell }) => cell === place.cell && idsOf(node)[0] === idsOf(plain)[0],
  )
  const from = now ? { ...plain, runs: nodeWithText(now.node, text).runs } : plain
  const edits = wordingEditsBetween(anchor.quote, wording)
    .map(({ from: start, to, insert }) => ({ from: offset + start, to: offset + to, insert }))
    .map((edit, _, all) => (isExact || all.length > 1 ? edit : withStrayPunctuation(text, edit)))
  const to = nodeWithText(
    from,
    edits.reduceRight((all, edit) => all.slice(0, edit.from) + edit.insert + all.slice(edit.to), text),
  )
  const rest = isExact ? ownText(to) : withoutParagraphNumber(ownText(to))
  // A cell keeps its paragraph.
  const isEmptied = rest.trim() === '' && place.cell === null
  return { version: 1, ...place, move: [], from: [from], to: isEmptied ? [] : [to] }
}

/** Rebuilds the block for a suggestion that stored none, as a program's may: from its quote and context, and beyond those from today's text. */
function guessBase(doc: Y.Doc, body: Body, anchor: Anchor): (Based & { isCertain: boolean }) | null {
  const found = findWording(doc, body, anchor)
  const leaf = found?.leaf ?? leavesOf(body).find(({ id }) => id === anchor.block)
  if (leaf === undefined) return null
  const [head, tail] = [leaf.text.slice(0, found?.from ?? 0), leaf.text.slice(found?.to ?? Infinity)]
  const side = (kept: string, now: string, continues: boolean): string =>
    found?.isOwn === false || (continues && (kept.length >= CUT_CONTEXT || !found?.isHeld)) ? now : kept
  const before = side(anchor.before, head, head.endsWith(anchor.before))
  const text = before + anchor.quote + side(anchor.after, tail, tail.startsWith(anchor.after))
  const { base } = withBase(anchor, leaf, before.length)
  return {
    anchor,
    base: { ...base, block: nodeWithText(base.block, text) },
    isCertain: found?.isOwn === true,
  }
}

/** Whether a suggestion's stored block has its quote. The card shows the quote, so no other words may change. */
const agrees = ({ block, cell, offset }: Based['base'], anchor: Anchor): boolean =>
  TEXT_BLOCKS.includes(block.type) &&
  (cell ?? idsOf(block)[0]) === anchor.block &&
  ownText(block).startsWith(anchor.quote, offset)

/** The change that a suggestion makes in today's `body`; null if it has no place. */
export function readChange(
  doc: Y.Doc,
  body: Body,
  stored: StoredSuggestion,
): { change: StoredChange; isCertain: boolean } | null {
  const { anchor, suggestion, base, patch, fromDraft } = stored
  if (patch !== undefined) {
    // A program's patch may lack `places`. Only the block above then says where new blocks go.
    const [above] = changeKindOf(patch) === 'insertion' && patch.places === undefined ? patch.after : []
    return {
      change: patch,
      isCertain: above === undefined || body.some((node) => idsOf(node).includes(above)),
    }
  }
  if (anchor === null || suggestion === undefined) return null
  const based =
    base && agrees(base, anchor) ? { anchor, base, isCertain: true } : guessBase(doc, body, anchor)
  return based && { ...based, change: changeOf(body, based, suggestion, fromDraft !== undefined) }
}

export const applyAsSuggestion = (change: StoredChange, tree: Tree, stored: StoredSuggestion): PlanChange =>
  applyToPlan([change], tree, { isSuggestion: true, hasTodaysMarks: stored.patch === undefined })

function obstacleOf(outcome: 'changed' | 'uncertain', body: Body, forced: Body): SuggestionObstacle {
  const { start, before, after } = trimCommon(body, forced, (node) => idsOf(node)[0] + textOf(node))
  const heading = body.slice(0, start).findLast(({ type }) => type === NODES.heading)
  const place = [...new Set([heading, body[start - 1]])].flatMap((node) => (node && ownText(node)) || [])
  return { outcome, ...patchText({ from: before, to: after }), place }
}

/**
 * Applies a suggestion, or writes nothing and returns an obstacle that the member has not `confirmed`. Applying it twice is
 * harmless, because a colleague's accepted edit arrives before the event that closes the suggestion.
 */
export function applySuggestion(
  doc: Y.Doc,
  stored: StoredSuggestion,
  confirmed?: SuggestionObstacle,
): SuggestionResult {
  const tree = readTree(doc)
  const read = readChange(doc, tree.body, stored)
  if (read === null) return { outcome: 'missing' }
  const result = applyAsSuggestion(read.change, tree, stored)
  if (result.outcome === 'unchanged') return { outcome: 'unchanged' }
  const next = 'forced' in result ? result.forced : result.tree
  // New blocks whose section is gone still have a likely place.
  if (next === null || (result.outcome === 'missing' && read.change.from.length > 0))
    return { outcome: 'missing' }
  if (result.outcome !== 'applied' || !read.isCertain) {
    const obstacle = obstacleOf(result.outcome === 'changed' ? 'changed' : 'uncertain', tree.body, next.body)
    if (!sameValue(obstacle, confirmed)) return obstacle
  }
  writeTree(doc, next)
  return { outcome: 'applied' }
}
