import { ChevronDown } from 'lucide-react'
import type { ReactNode } from 'react'
import { type Grouping, GROUPINGS } from '#shared/reading/table/groups.ts'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { navigate } from '../../lib/router.ts'
import { Button } from '../../ui/Button.tsx'
import { Menu, MenuItem, MenuRadioGroup, MenuSeparator } from '../../ui/Menu.tsx'
import { tableWords } from './messages.ts'
import './tableHead.css'

type TableHeadProps = {
  grouping: Grouping
  onGrouping: (grouping: Grouping) => void
  /** The address of 年历, which is one more view of the rows. */
  yearPage: string | undefined
  /** Undo, the count and the total. */
  children: ReactNode
}

/** The one line above the table. It begins with the menu of views. */
export function TableHead({ grouping, onGrouping, yearPage, children }: TableHeadProps): ReactNode {
  const words = useMessages(tableWords)
  const { yearView } = useMessages(commonWords)
  return (
    <div className="task-head">
      <Menu
        align="start"
        trigger={
          <Button className="task-view" title={words.grouping}>
            {words.by[grouping]}
            <ChevronDown size={14} aria-hidden />
          </Button>
        }
      >
        <MenuRadioGroup
          label={words.grouping}
          options={GROUPINGS.map((value) => ({ value, label: words.by[value] }))}
          value={grouping}
          onChange={onGrouping}
        />
        {yearPage !== undefined && (
          <>
            <MenuSeparator />
            <MenuItem onClick={() => navigate(yearPage)}>{yearView}</MenuItem>
          </>
        )}
      </Menu>
      {children}
    </div>
  )
}
