import type { Editor } from '@tiptap/core'
import { applyEdit, type FieldName } from '#shared/plan/fields.ts'
import { withoutFields } from '#shared/plan/fix.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { emptyField, type FieldValues, parseField } from '#shared/reading/reader/fields/values.ts'
import { type Entry, FIELDS_OF, rewriteEntry } from '#shared/reading/reader/fields/writeFields.ts'
import { addEntry, editEntry, entryOf } from '../../editor/format/entries.ts'
import { moveToMonth } from '../../editor/commands/months.ts'
import type { FixRequest } from '../../editor/readings/fixRequest.ts'
import { monthOrder } from '../../editor/readings/term.ts'
import { typedPlanOf } from '../../editor/readings/typedPlan.ts'
import { asOneUndo } from '../../editor/yjs/undo.ts'
import { uncorrectedReadings } from './automatic.ts'
import { fixKeys, withCorrections } from './fieldWords.ts'
import { currentFix, writeFix } from './writeFix.ts'

/** The words of the fields that the user changed. */
export type Changes = Partial<Record<FieldName | 'what', string>>

/** The block's entry as it is now, or an empty one if it is being added. */
export const entryFor = (editor: Editor, { block, goal, adding }: FixRequest): Entry | null =>
  adding ? { kind: adding.kind, text: '', index: 0, months: adding.months } : entryOf(editor, block, goal)

/**
 * Writes the changes into the text or, if it was misread, stores them as corrections, in one undo step. If a field's
 * words would not be read as meant, it changes nothing and returns that field.
 */
export function saveFields(
  editor: Editor,
  request: FixRequest,
  changes: Changes,
  { lang, isMisread }: { lang: Plan['lang']; isMisread: boolean },
): FieldName | null {
  const { block, adding } = request
  const [entry, typed] = [entryFor(editor, request), typedPlanOf(editor.state)]
  if (entry === null || typed === undefined) return null
  const { kind, index } = entry
  const names = FIELDS_OF[kind].filter((name) => changes[name] !== undefined)
  const values: FieldValues = {}
  for (const name of names) {
    const own = changes[name] ? parseField(kind, name, changes[name]) : emptyField(kind, name)
    if (own === null) return name
    Object.assign(values, own)
  }
  const edits = isMisread ? [] : rewriteEntry(entry, changes, lang)
  if (!Array.isArray(edits)) return edits
  const { months, part = null } = values
  asOneUndo(editor, () => {
    if (adding) {
      addEntry(
        editor,
        block,
        { ...adding, months: months ?? adding.months },
        edits.reduce(applyEdit, ''),
        lang,
      )
      return
    }
    const uncorrected = uncorrectedReadings(typed, block)
    const current = currentFix(editor, block) ?? {}
    const keys = names.flatMap((name) => fixKeys(kind, name))
    writeFix(
      editor,
      block,
      isMisread
        ? withCorrections(current, values, uncorrected, index)
        : withoutFields(current, keys, uncorrected, index),
    )
    editEntry(editor, block, edits)
    const isMisreadBack = isMisread && !('months' in (currentFix(editor, block) ?? {}))
    if (months !== undefined && !isMisreadBack)
      moveToMonth(editor, block, months, part, monthOrder(typed.plan))
  })
  return null
}
