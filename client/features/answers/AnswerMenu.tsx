import type { Editor } from '@tiptap/core'
import { type ReactNode, useMemo } from 'react'
import { useMessages } from '../../i18n/messages.ts'
import { Menu, MenuItem } from '../../ui/Menu.tsx'
import type { Unanswered } from './giveAnswer.ts'
import { answerWords } from './messages.ts'

export type MenuPlacement = {
  anchor: HTMLElement
  /** What takes the focus afterwards; false leaves it alone. The default is `anchor`. */
  finalFocus?: (() => HTMLElement | false) | undefined
  onClose: () => void
}

export type AnswerProps = MenuPlacement & {
  editor: Editor
  /** Called before `onClose`, once an answer is written. */
  onAnswered?: (() => void) | undefined
}

type Props = MenuPlacement & {
  label: string
  /** Shown in place of the items. */
  unanswered: Unanswered | null
  children?: ReactNode
}

/** The item that had the focus is gone. */
const takeFocus = (item: HTMLElement | null): void => item?.focus({ preventScroll: true })

/** The frame of both menus, open while it is mounted. An item closes it itself, because its answer may be refused. */
export function AnswerMenu({ anchor, finalFocus, onClose, label, unanswered, children }: Props): ReactNode {
  const words = useMessages(answerWords)
  const anchorRef = useMemo(() => ({ current: anchor }), [anchor])
  return (
    <Menu
      open
      dense
      sheet
      anchor={anchorRef}
      aria-label={label}
      finalFocus={finalFocus ?? (() => anchor)}
      onOpenChange={(isOpen, { reason }) => !isOpen && reason !== 'item-press' && onClose()}
    >
      {unanswered === null ? (
        children
      ) : (
        <MenuItem ref={takeFocus} onClick={onClose}>
          <span role="alert">{words[unanswered]}</span>
        </MenuItem>
      )}
    </Menu>
  )
}
