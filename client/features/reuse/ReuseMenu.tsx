import { Ellipsis } from 'lucide-react'
import { useMessages } from '../../i18n/messages.ts'
import { nextYearWords } from './messages/nextYear.ts'
import type { ReuseAction } from './useReuse.tsx'
import { Button } from '../../ui/Button.tsx'
import { Menu, MenuItem } from '../../ui/Menu.tsx'

export function ReuseMenu({ actions }: { actions: readonly ReuseAction[] }) {
  const { menu } = useMessages(nextYearWords)
  if (actions.length === 0) return null
  return (
    <Menu
      trigger={
        <Button variant="icon" className="plan-reuse" aria-label={menu} title={menu}>
          <Ellipsis size={20} aria-hidden />
        </Button>
      }
    >
      {actions.map(({ name, run }) => (
        <MenuItem key={name} onClick={run}>
          {name}
        </MenuItem>
      ))}
    </Menu>
  )
}
