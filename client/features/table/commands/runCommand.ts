/** A command changes everything that it names or nothing, and says which. */
import type { Editor } from '@tiptap/core'
import { flushSync } from 'react-dom'
import type { Operation, RowRef } from '#shared/writing/operations.ts'
import { write } from '#shared/writing/write.ts'
import { applyToEditor } from '../../../editor/commands/write.ts'
import { planStoreOf } from '../../../editor/readings/planStore.ts'
import { typedPlanOf, type TypedPlanState } from '../../../editor/readings/typedPlan.ts'
import { newBlockId } from '../../../editor/schema/ids.ts'
import { messagesNow } from '../../../i18n/messages.ts'
import type { GridContext } from '../gridContext.ts'
import { actionableRows, gridLinesOf } from '../lines.ts'
import type { ShownRow } from '../rows.ts'
import { commandWords } from './messages.ts'

/** Its message is the reason that the user is given. */
export class Refused extends Error {}

/** `title` names the operation's row in a refusal. */
export type RowOperation = { operation: Operation; title: string }

export type TableCommand = {
  grid: GridContext
  /** The text as the editor has it now, to which the operations refer. */
  typed: TypedPlanState
  /** The rows on the screen that a command can act on. */
  table: readonly ShownRow[]
  /** Each of these rows in `typed`. It refuses if one is gone. */
  latest: (rows: readonly ShownRow[]) => ShownRow[]
  /** Writes the operations as one undo step, and returns the grid as it is drawn afterwards. */
  commit: (operations: readonly RowOperation[]) => GridContext
}

/** Runs a command, unless the user is a reader. The command returns what to announce, or throws `Refused`. */
export type RunCommand = (command: (context: TableCommand) => string) => void

function writeAll(editor: Editor, typed: TypedPlanState, operations: readonly RowOperation[]): void {
  const { change, refused } = write(
    typed,
    operations.map(({ operation }) => operation),
    newBlockId,
  )
  const [first] = [...refused].sort(([a], [b]) => a - b)
  if (first)
    throw new Refused(messagesNow(commandWords).refusals[first[1]](operations[first[0]]?.title ?? ''))
  applyToEditor(editor, change)
}

export function runCommand(drawn: () => GridContext, command: (context: TableCommand) => string): void {
  const grid = drawn()
  const { editor, notices, cells } = grid
  const words = messagesNow(commandWords)
  const typed = editor && typedPlanOf(editor.state)
  if (!editor || !typed) return
  const latest: TableCommand['latest'] = (rows) =>
    grid.latest(rows).map((row, at) => {
      if (row === undefined) throw new Refused(words.refusals.gone(rows[at]?.cells.title ?? ''))
      return row
    })
  const commit: TableCommand['commit'] = (operations) => {
    if (operations.length > 0) writeAll(editor, typed, operations)
    flushSync(() => {
      if (cells.isOpen) cells.cancel()
      planStoreOf(editor).flush()
    })
    return drawn()
  }
  try {
    const status = command({ grid, typed, table: actionableRows(gridLinesOf(grid.groups)), latest, commit })
    // The item of a scheme is named by the plan's title, and a command has no preview that would say so.
    const title = typedPlanOf(editor.state)?.plan.title
    notices.show(status, title && title !== typed.plan.title ? [words.retitled(title)] : [])
  } catch (error) {
    if (!(error instanceof Refused)) throw error
    notices.show('', [words.refused(error.message)])
  }
}

export const rowRefOf = ({ block, kind, index }: ShownRow): RowRef => ({ block, kind, index })
