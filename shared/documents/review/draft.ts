/** Turns a private copy of a plan (建议模式) into suggestions on the plan as it is now. */
import type * as Y from 'yjs'
import { EventId } from '#shared/plan/ids.ts'
import { MAX_SUGGESTED_LENGTH } from '#shared/plan/validation/limits.ts'
import type { BodyOf } from '#shared/record/subject.ts'
import type { PlanState } from '#shared/record/subjects.ts'
import { listThreads } from '#shared/record/threads.ts'
import { leavesOf } from '#shared/text/merge/applying/leaves.ts'
import { keepMonthHeadings } from '#shared/text/merge/applying/months.ts'
import { idsOf, type Node, sameList, textOf } from '#shared/text/merge/node.ts'
import { monthsAttribute } from '#shared/text/merge/outline.ts'
import { readTree } from '#shared/text/merge/tree.ts'
import { holdsWords } from '#shared/text/passages.ts'
import { NODES } from '#shared/text/schema.ts'
import { changedSince } from '#shared/plan/decisions/decisions.ts'
import { readDecisions } from '#shared/text/decisions.ts'
import { CurrentText } from './currentText.ts'
import { hashId } from './stamp.ts'
import { suggestionKey, suggestionsFor } from './suggest.ts'

/** `base` is the body that `doc` was copied from. */
export type SuggestingDraft = { id: string; base: readonly Node[]; doc: Y.Doc }
export type DraftEvent = { id: EventId; body: BodyOf<'comment'> }

const contentOf = (body: readonly Node[]): string[] =>
  body.flatMap((node) => (textOf(node) === '' ? [] : JSON.stringify([textOf(node), node.attrs['months']])))

/** Whether its words, images or months differ from its base's. */
export function hasChanges({ base, doc }: SuggestingDraft): boolean {
  return !sameList(contentOf(base), contentOf(readTree(doc).body))
}

/** Whether it adds more text than can be suggested at once. Ask first: comparing so much takes many seconds. */
export function isOversized({ base, doc }: SuggestingDraft): boolean {
  const lengths = new Map(leavesOf(base).map(({ id, text }) => [id, text.length]))
  const growth = leavesOf(readTree(doc).body).map(({ id, text }) =>
    Math.max(0, text.length - (lengths.get(id) ?? 0)),
  )
  return growth.reduce((total, length) => total + length, 0) > MAX_SUGGESTED_LENGTH
}

const isBlank = (node: Node): boolean => holdsWords(node.type) && textOf(node).trim() === ''

/** Its body without the lines that were emptied and the items that were never filled: nobody means to suggest those. */
function wantedOf({ base, doc }: SuggestingDraft): readonly Node[] {
  const { body } = readTree(doc)
  const known = new Map(base.map((node) => [idsOf(node)[0], node]))
  const months = new Set([...base, ...body.filter((node) => !isBlank(node))].map(monthsAttribute))
  const isLeftOver = (node: Node): boolean => {
    const old = known.get(idsOf(node)[0])
    if (old !== undefined) return !isBlank(old)
    // A new month stands on an empty item until it has work.
    return node.type === NODES.goal || (node.type === NODES.monthlyItem && months.has(monthsAttribute(node)))
  }
  return keepMonthHeadings(
    body,
    body.filter((node) => !(isBlank(node) && isLeftOver(node))),
    [],
  )
}

/** Leaves out the suggestions that `author` has open already. */
export function draftEvents(
  draft: SuggestingDraft,
  doc: Y.Doc,
  state: PlanState,
  author: string,
): DraftEvent[] {
  const open = new Set(
    listThreads(state.threads).flatMap((one) =>
      one.resolved || one.author !== author ? [] : suggestionKey(one),
    ),
  )
  const renames = changedSince(readDecisions(doc), readDecisions(draft.doc))
  return suggestionsFor(new CurrentText(doc), draft.base, wantedOf(draft), renames)
    .filter(({ content }) => !open.has(suggestionKey(content)))
    .map(({ content, contested }) => ({
      id: EventId.parse(hashId(draft.id, content)),
      body: { kind: 'comment', text: '', ...content, fromDraft: contested ? { contested } : {} },
    }))
}
