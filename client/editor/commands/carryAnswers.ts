/** Stores a line's answers under the block to which her edit has taken its words, in the same undo step. */
import type { EditorEvents } from '@tiptap/core'
import { isChangeOrigin } from '@tiptap/extension-collaboration'
import { type EditorState, PluginKey, type Transaction } from '@tiptap/pm/state'
import { ySyncPluginKey } from '@tiptap/y-tiptap'
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import { FRONT } from '#shared/text/schema.ts'
import { carryAnswers, isAnswered, type Source } from '#shared/writing/decisions/carry.ts'
import { applyToDoc } from '#shared/writing/doc/applyToDoc.ts'
import { changedIds, newBlockId } from '../schema/ids.ts'
import { bindingOf, undoManagerOf } from '../yjs/binding.ts'
import { labelledTextOf, readerOf, typedBlock } from '../readings/typedPlan.ts'
import { pluginExtension } from '../pluginExtension.ts'

/** So many lines that lost their words are remembered for a paste. Each keeps its reading of the plan. */
const MAX_REMOVED = 20

/** One key or an input method's letters, which move no words. Nor do added words, unless some were cut before. */
function isTyping(transaction: Transaction, hasCut: boolean): boolean {
  const step = typedBlock(transaction)?.step
  if (step === undefined) return false
  const isAdded = step.from === step.to && !hasCut
  const isKey = Math.max(step.to - step.from, step.slice.size) <= 1
  return isAdded || isKey || transaction.getMeta('composition') !== undefined
}

export const carrierKey = new PluginKey('carryAnswers')

export const CarryAnswers = pluginExtension('carryAnswers', (editor) => {
  let removed: Source[] = []
  const states = new WeakMap<Transaction, [before: EditorState, after: EditorState]>()
  const onStart = ({ transaction, nextState }: EditorEvents['beforeTransaction']): void => {
    if (transaction.docChanged && !isChangeOrigin(transaction) && !isTyping(transaction, removed.length > 0))
      states.set(transaction, [editor.state, nextState])
  }
  const onEdit = ({ transaction, appendedTransactions }: EditorEvents['transaction']): void => {
    const [own, doc, reader] = [states.get(transaction), bindingOf(editor.state)?.doc, readerOf(editor.state)]
    if (!own || !doc || !reader) return
    // The editor's copy of the front matter follows a moment later.
    const front = frontOf(doc)
    const [old, after] = own.map(labelledTextOf)
    if (!old || !after || after.isWordsOnly) return
    const texts = new Map(after.blocks.map(({ id, text }) => [id, text]))
    // The block that a cut line left has only got another id. Its answers went with that line.
    const ids = new Map(appendedTransactions.flatMap((one) => [...changedIds(one)]))
    const renamed = (block: Block): Block => {
      const id = ids.get(block.id) as BlockId
      return texts.get(id) === block.text ? { ...block, id } : block
    }
    const before = ids.size === 0 ? old : { ...old, blocks: old.blocks.map(renamed) }
    const isKept = ({ id, text }: Block): boolean => texts.get(id) === text
    if (removed.length === 0 && before.blocks.filter((block) => isAnswered(block, front)).every(isKept))
      return
    const carried = carryAnswers(
      reader.read({ ...before, front }),
      reader.read({ ...after, front }),
      removed,
      front.decisions,
    )
    // A long cut is kept whole.
    removed = carried.removed.filter(({ text }, at) => at < MAX_REMOVED || text === carried.removed[0]?.text)
    const { change } = carried
    if (change === null) return
    // A mark's offsets are those of this text, and a later transaction may have renamed a block.
    const [isCurrent, now] = [editor.state.doc === own[1].doc, labelledTextOf(editor.state)?.blocks ?? []]
    const steps = change.steps.filter(
      (step) => isCurrent || (step.type === 'set' && now.some(({ id }) => id === step.block)),
    )
    undoManagerOf(editor.state)?.addToScope(doc.getMap(FRONT))
    doc.transact(() => applyToDoc(doc, { ...change, steps }, newBlockId), ySyncPluginKey)
  }
  return {
    key: carrierKey,
    view: () => {
      editor.on('beforeTransaction', onStart).on('transaction', onEdit)
      return { destroy: () => void editor.off('beforeTransaction', onStart).off('transaction', onEdit) }
    },
  }
})
