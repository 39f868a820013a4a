import { Toolbar } from '@base-ui/react/toolbar'
import type { LucideIcon } from 'lucide-react'
import type { ComponentProps, SyntheticEvent } from 'react'
import { commonWords } from '../../i18n/common.ts'
import { useMessages } from '../../i18n/messages.ts'
import { keysLabel } from '../../lib/shortcuts.ts'
import type { FormatTool } from './useFormatTools.ts'

type Props = ComponentProps<'button'> & {
  label: string
  /** Without an icon, the label is shown. */
  icon?: LucideIcon
  /** Added to the tooltip: a shortcut or a precondition. */
  hint?: string | undefined
}

/** Taking the focus would close a phone's keyboard. */
const keepFocus = (event: SyntheticEvent): void => event.preventDefault()

export function IconButton({ label, icon: Icon, hint, children, ...props }: Props) {
  const { noted } = useMessages(commonWords)
  return (
    <button
      {...props}
      type="button"
      className="tool"
      aria-label={label}
      title={hint === undefined ? label : noted(label, hint)}
      onPointerDown={keepFocus}
      onMouseDown={keepFocus}
    >
      {Icon === undefined ? label : <Icon size={18} aria-hidden />}
      {children}
    </button>
  )
}

/** A button in a `Toolbar.Root`, reached by the arrow keys. */
export const ToolButton = ({ disabled = false, onClick, ...props }: Props) => (
  <Toolbar.Button disabled={disabled} onClick={onClick} render={<IconButton {...props} />} />
)

export const ToolButtons = ({ tools }: { tools: readonly FormatTool[] }) =>
  tools.map(({ label, icon, keys, isActive, disabled, run }) => (
    <ToolButton
      key={label}
      label={label}
      icon={icon}
      hint={keys && keysLabel(keys)}
      aria-pressed={isActive}
      disabled={disabled}
      onClick={run}
    />
  ))
