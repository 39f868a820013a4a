/** Writes a picked member into her line, and makes her an owner of its row. */
import type { Editor } from '@tiptap/core'
import { withoutLabelled } from '#shared/plan/fields/fields.ts'
import type { BlockId } from '#shared/plan/ids.ts'
import { memoizeWeak } from '#shared/plan/lib/memoize.ts'
import { quoteSpan, type Reading } from '#shared/reading/reader/entries.ts'
import type { Change } from '#shared/writing/change/change.ts'
import { entryIn } from '#shared/writing/fields/entry.ts'
import { isGuessedValue } from '#shared/writing/fields/ownWords.ts'
import { write } from '#shared/writing/write.ts'
import { readingWords } from '../../i18n/readings.ts'
import { inlineText } from '../commands/replaceText.ts'
import { applyToEditor } from '../commands/write.ts'
import { entryRefOf, readingsIn, shownReadings } from '../readings/entryRefs.ts'
import { typedPlanOf } from '../readings/typedPlan.ts'
import { newBlockId } from '../schema/ids.ts'
import { asOneUndo } from '../yjs/undo.ts'

type PickedName = { block: BlockId; name: string }

/** Names that were picked in a line before it was a row. A typed line is read only when she leaves it. */
const waitingPicks = memoizeWeak((_editor: Editor) => new Set<PickedName>())

const rowAt = (rows: readonly Reading[], offset: number): Reading | undefined =>
  rows
    .toSorted((a, b) => quoteSpan(a).start - quoteSpan(b).start)
    .findLast((row, at) => at === 0 || quoteSpan(row).start <= offset)

/** The change that adds her to the owners of the row at this offset. Null if there is no row. */
function ownerChange({ state }: Editor, { block, name }: PickedName, offset: number): Change | null {
  const typed = typedPlanOf(state)
  const row = typed && rowAt(shownReadings(typed.plan, block), offset)
  if (!row) return null
  const ref = entryRefOf(row, readingsIn(typed.plan, block))
  const entry = entryIn(typed, ref)
  const others = entry && isGuessedValue(entry, 'owners') ? [] : row.owners
  const owners = readingWords[typed.plan.lang].list([...new Set([...others, name])])
  return write(typed, [{ type: 'set', entry: ref, changes: { owners }, keepsSentence: true }], newBlockId)
    .change
}

/** Sets the name off from the words around it. A single character before it, as in 由王芳, is part of its phrase. */
const spaced = (before: string, name: string, after: string): string =>
  (/[\p{L}\p{N}]{2}$/u.test(before) ? ' ' : '') + name + (/^[a-z\d]/iu.test(after) ? ' ' : '')

/** Replaces the text from the `@` at `from` to the cursor, as one undo step. */
export function pickOwner(editor: Editor, from: number, name: string): void {
  const { $from, to } = editor.state.selection
  const [text, start] = [inlineText($from.parent), $from.start()]
  const [before, after] = [text.slice(0, from - start), text.slice(to - start)]
  const pick = { block: $from.parent.attrs['id'] as BlockId, name }
  const words = spaced(before, name, after)
  asOneUndo(editor, () => {
    editor.view.dispatch(editor.state.tr.insertText(words, from, to))
    let change = ownerChange(editor, pick, before.length)
    const head = (before + words).slice(0, -name.length)
    const endsLine =
      /\S\s+$/u.test(head) && withoutLabelled(head + after).trim() === withoutLabelled(head).trim()
    // The writer needs a label, as in a suggestion, and the line would print her name twice.
    if (change?.steps.length && endsLine) {
      editor.view.dispatch(editor.state.tr.delete(start + head.trimEnd().length, from + words.length))
      change = ownerChange(editor, pick, before.length)
    }
    if (change) applyToEditor(editor, change)
    else waitingPicks(editor).add(pick)
  })
}

/** Gives the waiting names to the rows that their lines have become. */
export function applyWaitingPicks(editor: Editor): void {
  const picks = waitingPicks(editor)
  const { state, view } = editor
  for (const pick of picks) {
    const line = typedPlanOf(state)?.blocks.find(({ id }) => id === pick.block)
    const offset = line?.text.indexOf(pick.name) ?? -1
    const change = offset < 0 ? null : ownerChange(editor, pick, offset)
    const isOpen = view.hasFocus() && state.selection.$from.parent.attrs['id'] === pick.block
    if (change || !isOpen) picks.delete(pick)
    if (change) applyToEditor(editor, change)
  }
}

/** Runs `applyWaitingPicks` once the line that she has left is read, which waits for a timer too. */
export function settlePicks(editor: Editor): void {
  if (waitingPicks(editor).size === 0) return
  const settle = (): void => {
    if (editor.isDestroyed || !editor.isEditable) return
    if (editor.view.composing)
      editor.view.dom.addEventListener('compositionend', () => settlePicks(editor), { once: true })
    else applyWaitingPicks(editor)
  }
  setTimeout(() => setTimeout(settle))
}
