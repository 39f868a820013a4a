import { type ReactNode, useState } from 'react'
import { flushSync } from 'react-dom'
import { applyToText } from '#shared/writing/change/change.ts'
import { isInRunningText, readText, write } from '#shared/writing/write.ts'
import type { TypedPlanState } from '../../../editor/readings/typedPlan.ts'
import { newBlockId } from '../../../editor/schema/ids.ts'
import { useMessages } from '../../../i18n/messages.ts'
import { Button } from '../../../ui/Button.tsx'
import { Dialog } from '../../../ui/Dialog.tsx'
import { usePlanLang } from '../../../ui/planLang.ts'
import { isDataCell } from '../cursor.ts'
import type { GridContext } from '../gridContext.ts'
import { lineAt, gridLinesOf } from '../lines.ts'
import { rowsByBlock, type ShownRow, taskTableOfState, withCosts } from '../rows.ts'
import { commandWords } from './messages.ts'
import { type TableCommand, rowRefOf, type RunCommand } from './runCommand.ts'

/** `inText` are those of the rows that are not simply a line. `lost` are other rows that would go with the words. */
type Question = { rows: readonly ShownRow[]; inText: readonly ShownRow[]; lost: string[]; canKeep: boolean }

type Removal = 'delete' | 'drop'
type RemoveRows = (rows: readonly ShownRow[]) => void

/** More would push the buttons off a phone's screen. */
const MAX_QUOTES = 5

/** Puts the cursor on the row that takes the place of the first deleted one, or else on the last row. */
function moveOn(before: GridContext, after: GridContext, deleted: ReadonlySet<string>): void {
  const { cursor } = before.selection
  const lines = gridLinesOf(before.groups)
  const first = lines.findIndex(({ place }) => deleted.has(place.row))
  const next = [...lines.slice(first), ...lines.slice(0, first).reverse()].find(
    ({ row, place }) => row && !deleted.has(row.id) && lineAt(after.groups, place),
  )
  after.selection.clear()
  if (next) after.selection.moveTo({ ...next.place, column: isDataCell(cursor) ? cursor.column : 'title' })
  // An empty table has no grid, and Ctrl+Z needs the focus somewhere in it.
  else document.querySelector<HTMLElement>('.tasks button:enabled')?.focus()
}

/** The titles of the other rows in these rows' lines that deleting them would take along. */
function lostWith(typed: TypedPlanState, rows: readonly ShownRow[]): string[] {
  const own = new Set(rows.map(({ key }) => key))
  const others = new Set(
    rows.flatMap(({ block }) => rowsByBlock(typed)(block)).filter(({ key }) => !own.has(key)),
  )
  if (others.size === 0) return []
  const operations = rows.map((row) => ({ type: 'delete' as const, entry: rowRefOf(row) }))
  const after = readText(applyToText(typed, write(typed, operations, newBlockId).change))
  const left = Map.groupBy(withCosts(taskTableOfState(after)), ({ block }) => block)
  return [...Map.groupBy(others, ({ block, kind }) => `${block} ${kind}`).values()].flatMap((alike) => {
    const now = alike
      .slice(0, 1)
      .flatMap(({ block, kind }) => left.get(block)?.filter((one) => one.kind === kind) ?? [])
    // A row that stays may have another title afterwards.
    const titles = now.length < alike.length ? alike.map(({ cells }) => cells.title) : []
    return titles.filter((title) => !now.some(({ cells }) => cells.title === title))
  })
}

/** Deletes or drops rows. Deleting asks once what is meant, unless each row is a line of its own. */
export function useDeleting(
  grid: GridContext,
  run: RunCommand,
): { deleteRows: RemoveRows; dropRows: RemoveRows; dialog: ReactNode } {
  const words = useMessages(commandWords)
  const lang = usePlanLang()
  const [question, setQuestion] = useState<Question | null>(null)
  if (question !== null && grid.editor === null) setQuestion(null)

  const remove = (
    { grid: before, latest, commit }: TableCommand,
    shown: readonly ShownRow[],
    type: Removal,
  ) => {
    const rows = latest(shown)
    const after = commit(
      rows.map((row) => ({ title: row.cells.title, operation: { type, entry: rowRefOf(row) } })),
    )
    moveOn(before, after, new Set(rows.map(({ id }) => id)))
    return words[type === 'drop' ? 'dropped' : 'deleted'](rows.length)
  }
  const dropRows: RemoveRows = (rows) => run((command) => remove(command, rows, 'drop'))
  const deleteRows: RemoveRows = (shown) =>
    run((command) => {
      const { typed, latest } = command
      const rows = latest(shown)
      const inText = rows.filter((row) => isInRunningText(typed, rowRefOf(row)))
      if (inText.length === 0) return remove(command, shown, 'delete')
      setQuestion({ rows, inText, lost: lostWith(typed, rows), canKeep: !typed.isWordsOnly })
      return ''
    })
  const close = (): void => {
    flushSync(() => {
      setQuestion(null)
      grid.selection.refocus()
    })
  }
  const answer = ({ rows }: Question, type: Removal): void => {
    close()
    run((command) => remove(command, rows, type))
  }

  const others = question ? question.rows.length - question.inText.length : 0
  const dialog = question && (
    <Dialog
      role="alertdialog"
      size="large"
      title={words.deleteTitle}
      description={
        <>
          <p>{words.inRunningText(question.inText.length)}</p>
          <ul lang={lang}>
            {question.inText.slice(0, MAX_QUOTES).map(({ id, entry, cells }) => (
              <li key={id}>{entry?.quote ?? cells.title}</li>
            ))}
            {question.inText.length > MAX_QUOTES && <li>…</li>}
          </ul>
          {others > 0 && <p>{words.othersToo(others)}</p>}
          {question.lost.length > 0 && (
            <p className="text-warn">
              {words.takesAlong(question.lost.slice(0, MAX_QUOTES), question.lost.length)}
            </p>
          )}
          {!question.canKeep && <p>{words.cannotKeep}</p>}
        </>
      }
      action={
        <>
          {question.canKeep && <Button onClick={() => answer(question, 'drop')}>{words.keepWords}</Button>}
          <Button variant="primary" onClick={() => answer(question, 'delete')}>
            {words.removeWords}
          </Button>
        </>
      }
      finalFocus={false}
      onClose={close}
    />
  )
  return { deleteRows, dropRows, dialog }
}
