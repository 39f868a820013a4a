/** Merges an entry's new text with what colleagues wrote since it was opened. */
import type { Editor } from '@tiptap/core'
import { isFieldLine } from '#shared/plan/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import type { Tree } from '#shared/text/merge/tree.ts'
import { NODES } from '#shared/text/schema.ts'
import { entryText } from '../../editor/format/entries.ts'
import { typedPlanOf } from '../../editor/readings/typedPlan.ts'
import type { Engine } from '../../sync/merge/loadEngine.ts'
import type { OpenedEntry } from './openEntry.ts'

type Part = { id: BlockId; text: string }
export type MergedPart = Part & { merged: string }

const treeOf = (parts: readonly Part[]): Tree => ({
  front: {},
  body: parts.map(({ id, text }) => ({
    type: NODES.paragraph,
    attrs: { id },
    runs: text === '' ? [] : [{ text, marks: '' }],
    children: [],
  })),
})

/** The entry's block as it is now, with the new blocks around it, which may have been split from it. */
function currentParts(editor: Editor, { block, typed }: OpenedEntry): Part[] {
  const blocks = typedPlanOf(editor.state)?.blocks ?? []
  const known = new Set(typed.blocks.map(({ id }) => id))
  const at = blocks.findIndex(({ id }) => id === block)
  if (at < 0) return []
  const from = blocks.findLastIndex(({ id }, index) => index < at && known.has(id)) + 1
  const to = blocks.findIndex(({ id }, index) => index > at && known.has(id))
  return blocks
    .slice(from, to < 0 ? undefined : to)
    .filter(({ id, text }) => id === block || !isFieldLine(text))
    .map(({ id }) => ({ id, text: entryText(editor, id)?.text ?? '' }))
}

/** Each block's current and merged text; none if a block is gone. In a conflict, `merged` has the author's words. */
export function mergeEntry(
  { mergeTrees }: Engine,
  editor: Editor,
  opened: OpenedEntry,
  text: string,
): { parts: MergedPart[]; hasConflict: boolean } {
  const current = currentParts(editor, opened)
  const version = (words: string): Tree => treeOf([{ id: opened.block, text: words }])
  const { tree, conflicts } = mergeTrees(version(opened.entry.text), treeOf(current), version(text))
  const texts = new Map(
    tree.body.map(({ attrs, runs }) => [attrs['id'], runs.map((run) => run.text).join('')]),
  )
  const hasPlace = [...texts.keys()].every((id) => current.some((part) => part.id === id))
  return {
    parts: hasPlace ? current.map((part) => ({ ...part, merged: texts.get(part.id) ?? '' })) : [],
    hasConflict: conflicts.length > 0 || texts.size !== current.length,
  }
}
