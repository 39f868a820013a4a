import { Select } from '@base-ui/react/select'
import { Toolbar } from '@base-ui/react/toolbar'
import type { Editor } from '@tiptap/core'
import { useEditorState } from '@tiptap/react'
import { Check, ChevronDown } from 'lucide-react'
import { NODES } from '../../../shared/text/schema.ts'
import { useMessages } from '../../i18n/messages.ts'
import { toolbarWords } from '../messages/toolbar.ts'
import { blockStyles, currentStyle, setBlockStyle } from '../format/blockStyle.ts'
import { ToolButton } from './ToolButton.tsx'

const useStyle = (editor: Editor): { current: number; inTable: boolean } =>
  useEditorState({
    editor,
    selector: ({ editor: now }) => ({ current: currentStyle(now), inTable: now.isActive(NODES.table) }),
  })

export function BlockStyleMenu({ editor }: { editor: Editor }) {
  const words = useMessages(toolbarWords)
  const { current, inTable } = useStyle(editor)
  const styles = blockStyles()
  return (
    <Select.Root
      modal={false}
      value={current}
      readOnly={inTable}
      onValueChange={(index) => {
        const style = styles[index ?? -1]
        if (style !== undefined) setBlockStyle(editor, style)
      }}
    >
      <Toolbar.Button
        render={<Select.Trigger />}
        className="tool block-style"
        aria-label={words.style}
        title={words.style}
        disabled={inTable}
      >
        <span>{styles[current]?.label}</span>
        <ChevronDown size={14} aria-hidden />
      </Toolbar.Button>
      <Select.Portal>
        <Select.Positioner
          align="start"
          alignItemWithTrigger={false}
          sideOffset={4}
          className="handle-positioner"
        >
          <Select.Popup className="handle-menu" aria-label={words.style} finalFocus={() => editor.view.dom}>
            {styles.map(({ label }, index) => (
              <Select.Item key={label} value={index} className="handle-item">
                <Select.ItemText>{label}</Select.ItemText>
                <Select.ItemIndicator>
                  <Check size={14} />
                </Select.ItemIndicator>
              </Select.Item>
            ))}
          </Select.Popup>
        </Select.Positioner>
      </Select.Portal>
    </Select.Root>
  )
}

/** For a phone, where a menu would take the focus and close the keyboard. */
export function BlockStyleButtons({ editor }: { editor: Editor }) {
  const { current, inTable } = useStyle(editor)
  return blockStyles().map((style, index) => (
    <ToolButton
      key={style.label}
      label={style.label}
      aria-pressed={index === current}
      disabled={inTable}
      onClick={() => setBlockStyle(editor, style)}
    />
  ))
}
