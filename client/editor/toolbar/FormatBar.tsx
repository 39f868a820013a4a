import { Toolbar } from '@base-ui/react/toolbar'
import { useMediaQuery } from '@base-ui/react/unstable-use-media-query'
import type { Editor } from '@tiptap/core'
import { Baseline, Check, ChevronDown, Ellipsis, type LucideIcon, Quote } from 'lucide-react'
import { type ReactNode, useRef, useState } from 'react'
import { useMessages } from '../../i18n/messages.ts'
import { ariaKeys, keysLabel } from '../../lib/shortcuts.ts'
import { useListener } from '../../lib/useListener.ts'
import { useShortcut } from '../../lib/useShortcut.ts'
import { Menu, MenuItem } from '../../ui/Menu.tsx'
import { Toast, useToast } from '../../ui/Toast.tsx'
import { convertToFullWidth } from '../format/fullWidth.ts'
import { toolbarWords } from '../messages/toolbar.ts'
import { BlockStyleMenu } from './BlockStyles.tsx'
import { FindBar } from './FindBar.tsx'
import { ToolButton, ToolButtons } from './ToolButton.tsx'
import { toolEvent } from './toolRequest.ts'
import { type FormatTool, useFormatTools } from './useFormatTools.ts'
import { WordCount } from './WordCount.tsx'
import './toolbar.css'

type ToolMenuProps = {
  editor: Editor
  label: string
  /** Without an icon, the label is shown. */
  icon?: LucideIcon
  tools: readonly FormatTool[]
  children?: ReactNode
}

/** A button of the format bar that opens a menu of tools. */
function ToolMenu({ editor, label, icon: Icon, tools, children }: ToolMenuProps) {
  return (
    <Menu
      dense
      align="start"
      finalFocus={() =>
        document.querySelector<HTMLElement>('.masthead[data-editing=true] input, .fix-popup input') ??
        editor.view.dom
      }
      trigger={
        <Toolbar.Button className="tool" aria-label={label} title={label}>
          {Icon === undefined ? label : <Icon size={18} aria-hidden />}
          {children === undefined && <ChevronDown size={12} aria-hidden />}
        </Toolbar.Button>
      }
    >
      {tools.map(({ label: name, icon: ToolIcon, keys, isActive, disabled = false, run }) => (
        <MenuItem
          key={name}
          disabled={disabled}
          {...(isActive !== undefined && { role: 'menuitemcheckbox', 'aria-checked': isActive })}
          onClick={run}
        >
          <ToolIcon size={16} aria-hidden />
          <span className="grow">{name}</span>
          {keys !== undefined && <kbd aria-hidden>{keysLabel(keys)}</kbd>}
          {isActive === true && <Check size={14} aria-hidden />}
        </MenuItem>
      ))}
      {children}
    </Menu>
  )
}

function FormatTools({ editor }: { editor: Editor }) {
  const words = useMessages(toolbarWords)
  const tools = useFormatTools(editor)
  return (
    <>
      <ToolButtons tools={tools.history} />
      <BlockStyleMenu editor={editor} />
      <ToolButtons tools={tools.marks} />
      <ToolMenu editor={editor} label={words.moreFormats} icon={Baseline} tools={tools.moreMarks} />
      <ToolMenu editor={editor} label={words.paragraphFormats} tools={[...tools.lists, ...tools.align]} />
      <ToolMenu editor={editor} label={words.insert} tools={tools.insert} />
    </>
  )
}

/** The toolbar above the text. Readers get find and the word count. A phone has PhoneTools instead. */
export function FormatBar({ editor, editable }: { editor: Editor; editable: boolean }) {
  const words = useMessages(toolbarWords)
  const isPhone = useMediaQuery('(max-width: 767px)', { noSsr: true })
  const section = useRef<HTMLElement>(null)
  const bar = useRef<HTMLDivElement>(null)
  /** 0 while find is closed. A new value remounts it, which selects its field. */
  const [findKey, setFindKey] = useState(0)
  const [query, setQuery] = useState('')
  const [notice, setNotice] = useToast()

  const openFind = (): void => {
    const { doc, selection } = editor.state
    const selected = doc.textBetween(selection.from, selection.to, '\n', '\n')
    if (selected !== '' && !selected.includes('\n')) setQuery(selected)
    setFindKey(findKey + 1)
  }
  const focusBar = (): void => bar.current?.querySelector<HTMLElement>('[tabindex="0"]')?.focus()
  const closeFind = (): void => {
    setFindKey(0)
    if (editable && !isPhone) editor.view.focus()
    else focusBar()
  }
  // The browser's own find serves dialogs and other views.
  const when = (): boolean => section.current?.offsetParent !== null
  useShortcut('find', openFind, { when })
  useShortcut('toolbar', focusBar, { when })

  const convert = (): void => {
    const count = convertToFullWidth(editor)
    // Closing the find bar leaves its match selected.
    const nothing = editor.state.selection.empty ? words.nothingConverted : words.nothingInSelection
    setNotice(count === 0 ? nothing : words.converted(count))
    // So that Ctrl+Z works at once.
    if (!isPhone) editor.view.focus()
  }
  useListener([toolEvent('find')], openFind)
  useListener([toolEvent('fullWidth')], convert)
  return (
    <section ref={section} aria-label={words.tools}>
      {!isPhone && (
        <Toolbar.Root
          ref={bar}
          className="format-bar"
          aria-label={words.tools}
          aria-keyshortcuts={ariaKeys('toolbar')}
        >
          {editable && <FormatTools editor={editor} />}
          <ToolButton
            label={words.find}
            hint={keysLabel('find')}
            aria-expanded={findKey > 0}
            onClick={findKey > 0 ? closeFind : openFind}
          />
          {editable ? (
            <ToolMenu
              editor={editor}
              label={words.moreTools}
              icon={Ellipsis}
              tools={[{ label: words.fullWidth, icon: Quote, run: convert }]}
            >
              <WordCount editor={editor} />
            </ToolMenu>
          ) : (
            <WordCount editor={editor} />
          )}
        </Toolbar.Root>
      )}
      {findKey > 0 && (
        <FindBar
          key={findKey}
          editor={editor}
          editable={editable}
          text={query}
          onText={setQuery}
          onNotice={setNotice}
          onClose={closeFind}
        />
      )}
      <Toast className="tool-notice" text={notice} />
    </section>
  )
}
