import { Toolbar } from '@base-ui/react/toolbar'
import type { Editor } from '@tiptap/core'
import { useEditorState } from '@tiptap/react'
import { NODES } from '#shared/text/schema.ts'
import { useMessages } from '../../i18n/messages.ts'
import { toolbarWords } from '../messages/toolbar.ts'
import { blockStyles, currentStyle, setBlockStyle } from '../format/blockStyle.ts'
import { ToolButton } from './ToolButton.tsx'
import { Select } from '../../ui/Select.tsx'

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
    <Toolbar.Button
      className="tool block-style"
      title={words.style}
      disabled={inTable}
      render={
        <Select
          label={words.style}
          modal={false}
          readOnly={inTable}
          finalFocus={() => editor.view.dom}
          options={styles.map(({ label }, index) => ({ value: index, label }))}
          value={current}
          onChange={(index) => {
            const style = styles[index]
            if (style !== undefined) setBlockStyle(editor, style)
          }}
        />
      }
    />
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
