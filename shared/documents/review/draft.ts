/** Turns a private copy of a plan (建议模式) into suggestions on the plan as it is now. */
import { strToU8 } from 'fflate'
import * as Y from 'yjs'
import { EventId } from '#shared/plan/ids.ts'
import type { BodyOf } from '#shared/record/subject.ts'
import type { PlanState } from '#shared/record/subjects.ts'
import { listThreads } from '#shared/record/threads.ts'
import { applyPatch, removeIfEmpty } from '#shared/text/merge/applyPatch.ts'
import { mergeTrees } from '#shared/text/merge/merge.ts'
import { idsOf, type Node, sameList, textOf } from '#shared/text/merge/node.ts'
import { patchText } from '#shared/text/merge/patchText.ts'
import { plainNodes } from '#shared/text/merge/plainPatch.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { applySuggestion } from '#shared/text/suggestion.ts'
import { CurrentText, leavesOf } from './currentText.ts'
import { MAX_PATCH_BYTES } from './review.ts'
import { suggestionKey } from './revision.ts'
import { hashId } from './stamp.ts'
import { type Content, Suggester } from './suggester.ts'

/** `base` is the body that `doc` was copied from. */
export type Draft = { id: string; base: readonly Node[]; doc: Y.Doc }
export type DraftEvent = { id: EventId; body: BodyOf<'comment'> }

/** What a draft can change: its lines of text. */
export const linesOf = (body: readonly Node[]): string[] =>
  plainNodes(body)
    .flatMap((node) => textOf(node).split('\n'))
    .filter((line) => line.trim() !== '')

const contentOf = (body: readonly Node[]): string[] =>
  body.flatMap((node) => (textOf(node) === '' ? [] : JSON.stringify([textOf(node), node.attrs['months']])))

/** Whether its words, images or months differ from its base's. */
export function hasChanges({ base, doc }: Draft): boolean {
  return !sameList(contentOf(base), contentOf(readTree(doc).body))
}

export const isTooLarge = ({ body }: DraftEvent): boolean =>
  strToU8(JSON.stringify(body)).length > MAX_PATCH_BYTES

/** The body after accepting all of `contents`, in order. */
function tryOut(doc: Y.Doc, contents: readonly Content[]): readonly Node[] {
  const copy = new Y.Doc()
  Y.applyUpdate(copy, Y.encodeStateAsUpdate(doc))
  for (const content of contents) {
    if ('patch' in content) applyPatch(copy, content.patch, patchText(content.patch).before)
    else if (applySuggestion(copy, content.anchor, content.suggestion).outcome === 'applied')
      removeIfEmpty(copy, content.anchor.block ?? '')
  }
  return readTree(copy).body
}

/**
 * The smallest suggestions that give the wanted text. Accepting one also tidies punctuation and numbers, which the
 * author may not have meant, so they are tried out on a copy.
 */
function suggestionsFor(doc: Y.Doc, current: CurrentText, wanted: readonly Node[], seed: string): Content[] {
  const isWanted = (body: readonly Node[]): boolean => sameList(linesOf(body), linesOf(wanted))
  const wordings = new Suggester(current, wanted, seed).separately()
  const result = tryOut(doc, wordings)
  if (isWanted(result)) return wordings
  const reached = new Set(leavesOf(result).flatMap(({ text }) => text || []))
  const suggester = new Suggester(current, wanted, seed, reached)
  const blocks = suggester.separately()
  if (isWanted(tryOut(doc, blocks))) return blocks
  const whole = suggester.together()
  return isWanted(tryOut(doc, whole)) ? whole : blocks
}

/**
 * The draft's changes, merged with what colleagues wrote meanwhile. Where both changed the same words, the suggestion
 * shows the draft's against today's, and is `contested`. Those that `author` has open already are left out.
 */
export function draftEvents(draft: Draft, doc: Y.Doc, state: PlanState, author: string): DraftEvent[] {
  const current = new CurrentText(doc)
  const { tree, conflicts } = mergeTrees(
    { front: {}, body: draft.base },
    { front: {}, body: current.body },
    { front: {}, body: readTree(draft.doc).body },
  )
  const contested = new Set<string | null>(
    conflicts.flatMap(({ patch: { cell, from, to } }) => cell ?? [...from, ...to].flatMap(idsOf)),
  )
  const open = new Set(
    listThreads(state.threads).flatMap((one) =>
      one.resolved || one.author !== author ? [] : suggestionKey(one),
    ),
  )
  return suggestionsFor(doc, current, tree.body, draft.id).flatMap((content): DraftEvent[] => {
    const patch = 'patch' in content && content.patch.cell === null ? content.patch : null
    const ids = patch ? [...patch.from, ...patch.to].flatMap(idsOf) : [content.anchor.block]
    const fromDraft = ids.some((id) => contested.has(id)) ? { contested: true } : {}
    const body = { kind: 'comment', text: '', ...content, fromDraft } as const
    return open.has(suggestionKey(body)) ? [] : [{ id: EventId.parse(hashId(draft.id, content)), body }]
  })
}
