/**
 * Private API: replaces the undo manager's `undo`, `redo`, `deleteFilter` and `captureTransaction`, swaps its stacks,
 * splits items along `redone`, and sets `prevSel` in y-tiptap's plugin state.
 */
import { PluginKey } from '@tiptap/pm/state'
import { yUndoPluginKey } from '@tiptap/y-tiptap'
import * as Y from 'yjs'
import { FRONT } from '#shared/text/schema.ts'
import { type ChoiceRecord, CHOSEN, FOLLOWS_TEXT } from '../../sync/merge/origins.ts'
import { undoManagerOf } from './binding.ts'
import { itemsOf, parentItem, itemText } from './items.ts'
import { UndoByText } from './undoByText.ts'
import type { UndoStep } from './undoPreview.ts'
import { checkUndo } from './undoRules.ts'
import { repeatedSteps } from './undoShared.ts'
import { pluginExtension } from '../pluginExtension.ts'

/** Makes an accepted suggestion or a chosen version an undo step of its own. Undoing it opens the question again. */
function trackChoices(manager: Y.UndoManager): void {
  const { doc, captureTransaction } = manager
  let current: ChoiceRecord | undefined
  manager.addTrackedOrigin(CHOSEN)
  manager.captureTransaction = (transaction) => {
    current = transaction.meta.get(CHOSEN) as ChoiceRecord | undefined
    if (transaction.origin === CHOSEN) {
      manager.addToScope(doc.getMap(FRONT))
      manager.stopCapturing()
    }
    return captureTransaction(transaction)
  }
  manager.on('stack-item-added', ({ stackItem, origin }) => {
    stackItem.meta.set(CHOSEN, current ?? manager.currStackItem?.meta.get(CHOSEN))
    if (origin === CHOSEN) manager.stopCapturing()
  })
  manager.on('stack-item-popped', ({ stackItem, type }) => {
    const record = stackItem.meta.get(CHOSEN) as ChoiceRecord | undefined
    record?.[type]()
  })
}

declare module '@tiptap/core' {
  interface EditorEvents {
    /** A colleague has edited the same words, so an undo or redo left these rows. With none, it may have left any. */
    undoSkipped: readonly string[]
  }
}

type StepEvent = { stackItem: UndoStep; changedParentTypes: ReadonlyMap<unknown, unknown> }

const textBefore = (text: Y.XmlText, { insertions, deletions }: UndoStep): string =>
  [...itemsOf(text)]
    .filter(({ id, deleted }) => !Y.isDeleted(insertions, id) && (!deleted || Y.isDeleted(deletions, id)))
    .map(itemText)
    .join('')

/**
 * Yjs restores a deleted text's words after the copy of their left neighbour. Of a neighbour that was itself restored
 * once and split since, it finds only the first piece. Splitting off the last character makes it find the end.
 */
function splitRestored(transaction: Y.Transaction, { deletions }: UndoStep): void {
  const texts = new Set<Y.XmlText>()
  Y.iterateDeletedStructs(transaction, deletions, (item) => {
    if (item instanceof Y.Item && item.parent instanceof Y.XmlText && parentItem(item)?.deleted)
      texts.add(item.parent)
  })
  for (const text of texts)
    for (const { id, length, redone } of itemsOf(text)) {
      let last = redone && Y.createID(id.client, id.clock + length - 1)
      // In its copies too: a piece that is split off during the undo would not be restored.
      while (last !== null && Y.getItem(transaction.doc.store, last).parent === text)
        last = Y.getItemCleanStart(transaction, last).redone
    }
}

/** Runs at the start of a step that colleagues' edits have followed. Returns items that the step must leave. */
type Repair = (transaction: Y.Transaction, step: UndoStep) => readonly Y.Item[]
/** The plugin whose spec has a `repair`. It loads with the reader, because it needs the grammar of fields. */
export const undoRepairKey = new PluginKey('undoRepair')

/** Makes undo and redo keep colleagues' words, and drop a step that cannot be taken without damaging them. */
export function guardUndo(
  manager: Y.UndoManager,
  onSkipped: () => void,
  repair?: Repair,
  byText?: UndoByText,
): void {
  const { doc, deleteFilter } = manager
  const records = new WeakMap<UndoStep, Map<Y.XmlText, string>>()
  let kept: ReadonlySet<Y.Item | null> = new Set()

  const record = ({ stackItem, changedParentTypes }: StepEvent): void => {
    const texts = records.get(stackItem) ?? new Map<Y.XmlText, string>()
    records.set(stackItem, texts)
    for (const type of changedParentTypes.keys())
      if (type instanceof Y.XmlText && !texts.has(type)) texts.set(type, textBefore(type, stackItem))
  }
  manager.on('stack-item-added', record)
  manager.on('stack-item-updated', record)
  // A block that stays keeps its attributes: id, month, level.
  manager.deleteFilter = (item) =>
    !kept.has(item.parentSub === null ? item : parentItem(item)) && deleteFilter(item)

  // Steps with no foreign edit after them need no check.
  const exposed = new WeakSet<UndoStep>()
  const repeated = new WeakSet<UndoStep>()
  const expose = (transaction: Y.Transaction): void => {
    if (manager.trackedOrigins.has(transaction.origin) || transaction.origin === FOLLOWS_TEXT) return
    // A deletion that both made changes nothing here.
    for (const step of repeatedSteps(transaction, manager.undoStack)) repeated.add(step)
    if (transaction.changed.size === 0) return
    for (const step of [...manager.undoStack, ...manager.redoStack]) exposed.add(step)
  }
  const check = (step: UndoStep): ReadonlySet<Y.Item> | null => {
    if (repeated.has(step)) return null
    return exposed.has(step) ? checkUndo(doc, step, records.get(step)?.values() ?? []) : new Set()
  }
  const capture = manager.captureTransaction
  manager.captureTransaction = (transaction) => {
    expose(transaction)
    return capture(transaction)
  }

  for (const action of ['undo', 'redo'] as const) {
    const apply = manager[action].bind(manager)
    const name = `${action}Stack` as const
    manager[action] = () => {
      const stack = manager[name]
      for (let step = stack.pop(); step !== undefined; step = stack.pop()) {
        const checked = check(step)
        if (exposed.has(step) && !repeated.has(step) && byText?.take(action, step, checked === null)) {
          // Yjs cannot tell that the words which came back are those of older steps.
          for (const other of [...manager.undoStack, ...manager.redoStack]) exposed.add(other)
          return step
        }
        if (checked !== null) {
          kept = checked
          // Yjs runs on to older steps when one has no effect, so it is handed only the checked one. It reads the
          // whole stack again while restoring attributes.
          manager[name] = [step]
          doc.once('beforeTransaction', (transaction) => {
            manager[name] = stack
            if (repair && exposed.has(step)) kept = new Set([...checked, ...repair(transaction, step)])
            splitRestored(transaction, step)
          })
          const applied = byText ? byText.record(action, step, apply) : apply()
          if (applied !== null) return applied
          if (kept.size === 0) continue
        }
        manager.stopCapturing()
        onSkipped()
        break
      }
      return null
    }
  }
}

export const SafeUndo = pluginExtension('safeUndo', (editor) => {
  const onSkipped = (names: readonly string[] = []): void => {
    // Lets the undo buttons see the shorter stack.
    editor.view.dispatch(editor.state.tr)
    editor.emit('undoSkipped', names)
  }
  const repair: Repair = (transaction, step) =>
    (undoRepairKey.get(editor.state)?.spec['repair'] as Repair | undefined)?.(transaction, step) ?? []
  return {
    state: {
      init: () => null,
      // y-tiptap notes the cursor before each transaction. Undo needs the one before her edit, not before its renumbering.
      apply: (tr, _value, before, after) => {
        const { prevSel } = yUndoPluginKey.getState(before) as { prevSel: unknown }
        if (tr.getMeta('appendedTransaction'))
          Object.assign(yUndoPluginKey.getState(after) as object, { prevSel })
        return null
      },
    },
    view: ({ state }) => {
      const manager = undoManagerOf(state)
      if (manager === undefined || Object.hasOwn(manager, 'undo')) return {}
      guardUndo(manager, onSkipped, repair, new UndoByText(editor, manager, onSkipped))
      trackChoices(manager)
      return {}
    },
  }
})
