import { useMediaQuery } from '@base-ui/react/unstable-use-media-query'
import { Toolbar } from '@base-ui/react/toolbar'
import { type Editor, isMacOS } from '@tiptap/core'
import { Baseline, Ellipsis, Quote } from 'lucide-react'
import { useEffect, useEffectEvent, useRef, useState } from 'react'
import { useMessages } from '../../i18n/messages.ts'
import { toolbarWords } from '../messages/toolbar.ts'
import { FindBar } from './FindBar.tsx'
import { convertToFullWidth } from '../format/fullWidth.ts'
import { BlockStyleMenu } from './BlockStyles.tsx'
import { ToolButton, ToolButtons } from './ToolButton.tsx'
import { ToolMenu } from './ToolMenu.tsx'
import { onToolRequest } from './toolRequest.ts'
import { useFormatTools } from './useFormatTools.ts'
import { WordCount } from './WordCount.tsx'
import { Toast, useToast } from '../../ui/Toast.tsx'
import './toolbar.css'

const isFindKey = ({ key, ctrlKey, metaKey, shiftKey, altKey }: KeyboardEvent): boolean =>
  !shiftKey && !altKey && (isMacOS() ? metaKey && /^f$/iu.test(key) : ctrlKey && /^[fh]$/iu.test(key))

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
  const onKeyDown = useEffectEvent((event: KeyboardEvent): void => {
    const action = isFindKey(event) ? openFind : event.altKey && event.key === 'F10' ? focusBar : null
    // The browser's own find serves dialogs and other views.
    if (
      action === null ||
      section.current?.offsetParent === null ||
      document.activeElement?.closest('dialog, [role$="dialog"]')
    )
      return
    event.preventDefault()
    action()
  })

  const convert = (): void => {
    const count = convertToFullWidth(editor)
    // Closing the find bar leaves its match selected.
    const nothing = editor.state.selection.empty ? words.nothingConverted : words.nothingInSelection
    setNotice(count === 0 ? nothing : words.converted(count))
    // So that Ctrl+Z works at once.
    if (!isPhone) editor.view.focus()
  }
  const onFind = useEffectEvent(openFind)
  const onConvert = useEffectEvent(convert)
  useEffect(() => {
    const stop = new AbortController()
    addEventListener('keydown', onKeyDown, { signal: stop.signal })
    onToolRequest('find', () => onFind(), stop.signal)
    onToolRequest('fullWidth', () => onConvert(), stop.signal)
    return () => stop.abort()
  }, [])
  return (
    <section ref={section} aria-label={words.tools}>
      {!isPhone && (
        <Toolbar.Root ref={bar} className="format-bar" aria-label={words.tools} aria-keyshortcuts="Alt+F10">
          {editable && <FormatTools editor={editor} />}
          <ToolButton
            label={words.find}
            hint="Ctrl+F"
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
