import { ChevronDown } from 'lucide-react'
import type { ReactNode } from 'react'
import type { BlockId } from '#shared/plan/ids.ts'
import { uncountedSums } from '#shared/reading/budget/total.ts'
import type { TaskRow } from '#shared/reading/table/table.ts'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { Menu, MenuItem } from '../../ui/Menu.tsx'
import { questionWords } from '../check/questionMessages.ts'
import { type CursorColumn, isFocusFree } from './cursor.ts'
import type { GridContext } from './gridContext.ts'
import { lineAt, gridLinesOf } from './lines.ts'
import { tableWords } from './messages.ts'
import { moneyWords } from './moneyMessages.ts'
import type { Questions } from './review/useQuestions.ts'
import { taskTableOfState } from './rows.ts'

type Props = { grid: GridContext; questions: Questions; onGo: (block: BlockId) => void }

/** Goes to the next of these rows after the active cell. */
function findNext({ groups, selection }: GridContext, rows: readonly TaskRow[], column: CursorColumn): void {
  const keys = new Set(rows.map(({ key }) => key))
  const lines = gridLinesOf(groups)
  const from = selection.cursor ? (lineAt(groups, selection.cursor)?.index ?? -1) + 1 : 0
  const next = [...lines.slice(from), ...lines].find(({ row }) => row && keys.has(row.key))
  if (next) selection.moveTo({ ...next.place, column })
}

/**
 * The most pressing count of what is open, with the others in a menu. They are not added up, because they overlap:
 * an uncounted sum is often a question too.
 */
export function OpenCount({ grid, questions, onGo }: Props): ReactNode {
  const words = useMessages(tableWords)
  const money = useMessages(moneyWords)
  const asking = useMessages(questionWords)
  const { rows } = taskTableOfState(grid.typed)
  const unowned = rows.filter(({ entry }) => entry.owners.length === 0)
  const leftOut = rows.filter((row) => row.leftOut !== null)
  const sums = uncountedSums(grid.typed.plan)
  const findUncounted = (): void => {
    if (sums[0] === undefined) findNext(grid, leftOut, 'budget')
    else onGo(sums[0].block)
  }
  const [first, ...others] = [
    { count: questions.count, label: asking.count, go: () => questions.goTo({ kind: 'next' }) },
    { count: leftOut.length + sums.length, label: money.uncounted, go: findUncounted },
    { count: unowned.length, label: words.unowned, go: () => findNext(grid, unowned, 'owners') },
  ].filter(({ count }) => count > 0)
  if (first === undefined) return null
  return (
    <div className={`task-open ${grid.editor ? 'text-warn' : 'soft'}`}>
      <Button variant="quiet" onClick={first.go}>
        {first.label(first.count)}
      </Button>
      {others.length > 0 && (
        <Menu
          finalFocus={isFocusFree}
          trigger={
            <Button variant="icon" aria-label={words.alsoOpen} title={words.alsoOpen}>
              <ChevronDown size={14} aria-hidden />
            </Button>
          }
        >
          {others.map(({ count, label, go }) => (
            // A clicked item focuses itself after this handler.
            <MenuItem key={label(0)} onClick={() => queueMicrotask(go)}>
              {label(count)}
            </MenuItem>
          ))}
        </Menu>
      )}
    </div>
  )
}
