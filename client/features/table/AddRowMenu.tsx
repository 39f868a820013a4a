import { Plus } from 'lucide-react'
import { type ReactNode, useRef } from 'react'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { Menu, MenuItem } from '../../ui/Menu.tsx'
import { isFocusFree } from './cursor.ts'
import { nameOfGroup } from './Grid.tsx'
import type { GridContext } from './gridContext.ts'
import { tableWords } from './messages.ts'
import { type ShownGroup, taskTableOfState } from './rows.ts'

type Props = { grid: GridContext; all: readonly ShownGroup[] }

/** Adds the first row of a group. An empty group is not drawn, so it has no ＋ of its own. */
export function AddRowMenu({ grid: { groups, typed, cells }, all }: Props): ReactNode {
  const words = useMessages(tableWords)
  const trigger = useRef<HTMLButtonElement>(null)
  const unused = all.filter(
    (group) => !groups.includes(group) && ['goals', 'recurring', 'month', 'costs'].includes(group.kind),
  )
  if (unused.length === 0) return null
  return (
    <Menu
      dense
      align="start"
      finalFocus={isFocusFree}
      trigger={
        <Button ref={trigger} className="task-add">
          <Plus size={14} aria-hidden />
          {words.addElsewhere}
        </Button>
      }
    >
      {unused.map((group) => {
        const name = nameOfGroup(group, taskTableOfState(typed))
        return (
          <MenuItem
            key={group.key}
            aria-label={words.addTo(name)}
            onClick={() => trigger.current && cells.add(group, trigger.current)}
          >
            {name}
          </MenuItem>
        )
      })}
    </Menu>
  )
}
