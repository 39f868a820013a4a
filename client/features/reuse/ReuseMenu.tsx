import { Menu } from '@base-ui/react/menu'
import { Ellipsis } from 'lucide-react'
import { useMessages } from '../../i18n/messages.ts'
import { nextYearWords } from './messages/nextYear.ts'
import type { ReuseAction } from './useReuse.tsx'

export function ReuseMenu({ actions }: { actions: readonly ReuseAction[] }) {
  const { menu } = useMessages(nextYearWords)
  if (actions.length === 0) return null
  return (
    <Menu.Root>
      <Menu.Trigger className="icon plan-reuse" aria-label={menu} title={menu}>
        <Ellipsis size={20} aria-hidden />
      </Menu.Trigger>
      <Menu.Portal>
        <Menu.Positioner className="plan-reuse-menu" sideOffset={6} align="end">
          <Menu.Popup className="menu">
            {actions.map(({ name, run }) => (
              <Menu.Item key={name} className="menu-item" onClick={run}>
                {name}
              </Menu.Item>
            ))}
          </Menu.Popup>
        </Menu.Positioner>
      </Menu.Portal>
    </Menu.Root>
  )
}
