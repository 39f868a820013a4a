import { Download, Ellipsis, type LucideIcon } from 'lucide-react'
import type { ReactNode } from 'react'
import { useMessages } from '../../i18n/messages.ts'
import { Button } from '../../ui/Button.tsx'
import { Menu } from '../../ui/Menu.tsx'
import { materialWords } from './messages.ts'

type Props = {
  icon: LucideIcon
  name: string
  hint: ReactNode
  /** The items of the row's menu. */
  menu?: ReactNode
  /** A second button. */
  action?: ReactNode
  /** Options and notes, below the row. */
  children?: ReactNode
  onDownload: () => void
}

export function FileRow({ icon: Icon, name, hint, menu, action, children, onDownload }: Props) {
  const words = useMessages(materialWords)
  const more = (
    <Button variant="icon" aria-label={words.more(name)}>
      <Ellipsis size={18} aria-hidden />
    </Button>
  )
  return (
    <li className="material">
      <Icon size={22} aria-hidden />
      <div>
        <h3>{name}</h3>
        <p className="hint">{hint}</p>
      </div>
      <div className="material-actions">
        {action}
        {menu && <Menu trigger={more}>{menu}</Menu>}
        <Button variant="quiet" aria-label={words.downloadOne(name)} onClick={onDownload}>
          <Download size={16} aria-hidden />
          {words.download}
        </Button>
      </div>
      <div className="material-options">{children}</div>
    </li>
  )
}
