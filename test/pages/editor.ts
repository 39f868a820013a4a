import type { Editor as TipTap } from '@tiptap/core'
import type { CDPSession, Locator, Page } from 'playwright-core'
import { expect } from 'vitest'
import type * as Y from 'yjs'
import { boxOf, hasFocus, imageWidths } from './controls.ts'
import { type Name, Region } from './region.ts'

type EditorElement = HTMLElement & { editor: TipTap }

export type MonthlyItem = { months: string | null; number: string | null; text: string }
export type Clipboard = { text?: string; html?: string }

function isSettled({ editor: { view } }: EditorElement): boolean {
  const { focusNode, focusOffset = 0 } = getSelection() ?? {}
  return !!focusNode && view.posAtDOM(focusNode, focusOffset) === view.state.selection.head
}

/** The plan's text. */
export class Editor extends Region {
  private cdp: Promise<CDPSession> | undefined

  constructor(page: Page) {
    super(page.locator('.tiptap'))
  }

  /** Elements of the document itself, such as `strong` or `td`. */
  find(selector: string, hasText?: Name): Locator {
    return this.root.locator(selector, hasText === undefined ? {} : { hasText })
  }

  /** The first top-level block with this text. */
  block(text: Name): Locator {
    return this.find('> :not(.month-heading, .budget-foot)', text).first()
  }

  goals(text?: Name): Locator {
    return this.find('[data-block=goal]', text)
  }

  items(text?: Name): Locator {
    return this.find('[data-block=monthlyItem]', text)
  }

  monthHeadings(text?: Name): Locator {
    return this.find('.month-heading', text)
  }

  /** What was read in the blocks, by its label (≥12人次). */
  readings(label: Name = /./u): Locator {
    return this.find('.reading').and(this.page.getByTitle(label))
  }

  readingLabels(label?: Name): Promise<string[]> {
    return this.readings(label).evaluateAll((all: HTMLElement[]) => all.map(({ title }) => title))
  }

  markedWords(): Locator {
    return this.find('.reading')
  }

  /** The words that look like notes, because they are printed in the annex. */
  async notes(): Promise<string> {
    return (await this.find('.annex-note').allTextContents()).join('')
  }

  pageBreaks(): Locator {
    return this.find('.page-break')
  }

  /** The first table's column widths, in percent. */
  columnWidths(): Promise<number[]> {
    return this.find('table')
      .first()
      .locator('col')
      .evaluateAll((columns) => columns.map(({ style }) => Math.round(Number.parseFloat(style.width))))
  }

  /** Drags the right border of a cell. */
  async dragBorder(text: Name, pixels: number): Promise<void> {
    const { x, y, width } = await boxOf(this.find('td, th', text).first())
    const { mouse } = this.page
    await mouse.move(x + width - 1, y + 10)
    await mouse.down()
    await mouse.move(x + width - 1 + pixels, y + 10)
    await mouse.up()
  }

  masthead(field: '红头' | '文号'): Locator {
    return this.page.locator('.masthead').getByLabel(field)
  }

  images(): Locator {
    return this.find('.stored-image')
  }

  imageWidths(): Promise<number[]> {
    return imageWidths(this.images().locator('img'))
  }

  /** Images with this alignment and width. */
  imagesPlaced(side: string, percent: number): Locator {
    return this.find(`[data-side=${side}] .image-frame[style*="${percent}%"] img`)
  }

  /** Colleagues' carets. */
  carets(): Locator {
    return this.find('.collaboration-carets__caret')
  }

  caretLabels(): Locator {
    return this.find('.collaboration-carets__label')
  }

  /** The block with this text, if a colleague's caret is at its start. */
  blockWithCaretAtStart(text: Name): Locator {
    return this.page.locator(
      '.tiptap > :has(> .collaboration-carets__caret:is(:first-child, .row-chips + *))',
      { hasText: text },
    )
  }

  titles(): Promise<string[]> {
    return this.lines('.level-0')
  }

  /** The text of each top-level block that matches, without carets, chips, month headings and numbers. */
  lines(selector = '*'): Promise<string[]> {
    return this.root.evaluate((root, wanted) => {
      const copy = root.cloneNode(true) as HTMLElement
      for (const widget of copy.querySelectorAll(
        '.chips, .month-heading, .budget-foot, [class^="collaboration-carets"]',
      ))
        widget.remove()
      return [...copy.children]
        .filter((block) => block.matches(wanted))
        .map((block) => (block.textContent ?? '').replaceAll('\u2060', ''))
    }, selector)
  }

  /** The lines, joined by ¶. */
  async content(): Promise<string> {
    return (await this.lines()).join('¶')
  }

  /** Those of the texts that occur, in document order. */
  async orderOf(texts: readonly string[]): Promise<string[]> {
    const content = await this.content()
    return texts
      .filter((text) => content.includes(text))
      .toSorted((a, b) => content.indexOf(a) - content.indexOf(b))
  }

  monthlyItems(): Promise<MonthlyItem[]> {
    return this.items().evaluateAll((items) =>
      items.map((item) => ({
        months: item.getAttribute('data-months'),
        number: item.getAttribute('data-number'),
        text: [...item.childNodes]
          .filter(
            (child) =>
              !(
                child instanceof Element &&
                child.matches('.chips, .budget-foot, [class^="collaboration-carets"]')
              ),
          )
          .map(({ textContent }) => textContent)
          .join(''),
      })),
    )
  }

  blockIds(): Promise<(string | undefined)[]> {
    return this.find('[data-id]').evaluateAll((all) => all.map((block) => block.dataset['id']))
  }

  /** One line per block with its kind, number and text, and one per table row with its merged cells. */
  listing(): Promise<string> {
    return this.root.evaluate((root) => {
      const copy = root.cloneNode(true) as HTMLElement
      for (const widget of copy.querySelectorAll('.chips, .budget-foot, [class^="collaboration-carets"]'))
        widget.remove()
      const joiner = '\u2060'
      const text = (element: Element): string => (element.textContent ?? '').replaceAll(joiner, '').trim()
      const cell = (one: Element): string => {
        const spans = [one.getAttribute('rowspan') ?? '1', one.getAttribute('colspan') ?? '1'].join('x')
        return `${spans === '1x1' ? '' : `{${spans}} `}${[...one.children].map(text).join(' / ')}`
      }
      const lines = (element: Element, indent: string): string[] => {
        if (element.matches('.month-heading')) return [`month ${text(element)}`]
        const table = element.matches('table') ? element : element.querySelector('table')
        if (table !== null)
          return [...table.querySelectorAll('tr')].map(
            (row) => `row ${[...row.children].map(cell).join(' | ')}`,
          )
        if (element.matches('ul, ol'))
          return [...element.children].flatMap((item) =>
            [...item.children].flatMap((child) =>
              lines(child, `${indent}${element.matches('ul') ? '•' : '#'}`),
            ),
          )
        const kind = element.getAttribute('data-block') ?? element.tagName.toLowerCase()
        return [[kind, indent, element.getAttribute('data-number'), text(element)].filter(Boolean).join(' ')]
      }
      return [...copy.children].flatMap((child) => lines(child, '')).join('\n')
    })
  }

  /** The Yjs document as XML. During an IME composition it is ahead of the rendered text. */
  xml(): Promise<string> {
    return this.root.evaluate(({ editor }: EditorElement) => {
      const options: unknown = editor.extensionManager.extensions.find(
        ({ name }) => name === 'collaboration',
      )?.options
      return (options as { fragment: Y.XmlFragment }).fragment.toJSON()
    })
  }

  selectedText(): Promise<string> {
    return this.page.evaluate(() => getSelection()?.toString() ?? '')
  }

  hasFocus(): Promise<boolean> {
    return this.root.evaluate((root) => root === document.activeElement)
  }

  /** Whether the focus is in the text or on one of its chips. */
  containsFocus(): Promise<boolean> {
    return hasFocus(this.root)
  }

  /** Puts the cursor at the end of the block with this text. */
  async clickEnd(text: Name): Promise<void> {
    await this.clickEdge(text, 'End')
  }

  async clickStart(text: Name): Promise<void> {
    await this.clickEdge(text, 'Home')
  }

  private async clickEdge(text: Name, key: 'Home' | 'End'): Promise<void> {
    const block = this.block(text)
    // The middle of a paragraph may be one of its chips.
    const hasChips = (await block.getAttribute('data-chips')) !== null
    await block.click(hasChips ? { position: { x: 100, y: 16 } } : {})
    await this.page.keyboard.press(key)
    // Beside its chips a line may wrap, and the key stops at the wrap.
    await block.evaluate(
      (element, direction) => {
        if (element.matches('[data-block], [data-chips], [data-list-line]'))
          getSelection()?.modify('move', direction, 'paragraphboundary')
      },
      key === 'End' ? 'forward' : 'backward',
    )
  }

  /** Waits until the editor's cursor is where the browser shows it. */
  async cursorSettled(): Promise<void> {
    await expect.poll(() => this.root.evaluate(isSettled)).toBe(true)
  }

  /** Clicks or taps in a month's heading, after this many characters. */
  async pointInHeading(text: Name, offset: number, how: 'click' | 'tap' = 'click'): Promise<void> {
    const heading = this.monthHeadings(text)
    const position = await heading.evaluate((element, at) => {
      const range = new Range()
      range.setStart(element.firstChild?.firstChild ?? element, at)
      const [caret, box] = [range.getBoundingClientRect(), element.getBoundingClientRect()]
      return { x: caret.left - box.left + 1, y: caret.top - box.top + caret.height / 2 }
    }, offset)
    await heading[how]({ position })
  }

  /** The line that has the cursor, a month's heading included, with | in its place. */
  lineWithCursor(): Promise<string> {
    return this.root.evaluate((root) => {
      const { focusNode = null, focusOffset = 0 } = getSelection() ?? {}
      const line = [...root.children].find((block) => block.contains(focusNode))
      if (!line || !focusNode || !root.contains(document.activeElement)) return ''
      const before = new Range()
      before.setStart(line, 0)
      before.setEnd(focusNode, focusOffset)
      return `${before.toString()}|${line.textContent.slice(before.toString().length)}`
    })
  }

  /** The text of the block that has the cursor. */
  textAtCursor(): Promise<string> {
    return this.root.evaluate(
      (root) =>
        [...root.children].find((block) => block.contains(getSelection()?.anchorNode ?? null))?.textContent ??
        '',
    )
  }

  /** Selects `text` where it follows `prefix`. Without `text`, puts the cursor after `prefix`. */
  selectAfter(prefix: string, text = ''): Promise<void> {
    return this.root.evaluate(
      ({ editor }: EditorElement, [before, selected]) => {
        let from = -1
        editor.state.doc.descendants((node, position) => {
          const at = node.isTextblock ? node.textContent.indexOf(before + selected) : -1
          if (from < 0 && at >= 0) from = position + 1 + at + before.length
        })
        if (from < 0) throw new Error(`not in the text: ${before}${selected}`)
        editor.commands.setTextSelection({ from, to: from + selected.length })
        editor.view.focus()
      },
      [prefix, text] as const,
    )
  }

  /** Selects from the start of `first` to `offset` characters into `last`, which may be in another block. */
  selectBetween(first: string, last: string, offset = 0): Promise<void> {
    return this.root.evaluate(
      ({ editor }: EditorElement, [texts, extra]) => {
        const [from = 0, to = 0] = texts.map((text) => {
          let found = -1
          editor.state.doc.descendants((node, position) => {
            const at = node.isTextblock ? node.textContent.indexOf(text) : -1
            if (found < 0 && at >= 0) found = position + 1 + at
          })
          return found
        })
        editor.commands.setTextSelection({ from, to: to + extra })
        editor.view.focus()
      },
      [[first, last], offset] as const,
    )
  }

  /** Selects `length` characters, `offset` characters into the current selection. */
  narrowSelection(offset: number, length: number): Promise<void> {
    return this.root.evaluate(
      ({ editor }: EditorElement, [start, end]) => {
        const { from } = editor.state.selection
        editor.commands.setTextSelection({ from: from + start, to: from + end })
      },
      [offset, offset + length] as const,
    )
  }

  /** Sets the IME's uncommitted text. `keyboard.insertText` commits it. */
  async compose(text: string, caret = text.length): Promise<void> {
    const cdp = await (this.cdp ??= this.page.context().newCDPSession(this.page))
    await cdp.send('Input.imeSetComposition', {
      text,
      selectionStart: caret,
      selectionEnd: caret,
    })
  }

  /** Dispatches a paste event. Unlike the system clipboard, this does not sanitise the HTML. */
  paste(clipboard: Clipboard): Promise<void> {
    return this.root.evaluate((root, { text = '', html = '' }) => {
      const clipboardData = new DataTransfer()
      if (html !== '') clipboardData.setData('text/html', html)
      if (text !== '') clipboardData.setData('text/plain', text)
      root.dispatchEvent(new ClipboardEvent('paste', { clipboardData, bubbles: true, cancelable: true }))
    }, clipboard)
  }

  /** Pastes through the system clipboard. The context needs the clipboard permissions. */
  async pasteWithKeys(clipboard: Clipboard, keys = 'ControlOrMeta+v'): Promise<void> {
    await this.page.evaluate(async ({ text = '', html }) => {
      const types: Record<string, Blob> = { 'text/plain': new Blob([text], { type: 'text/plain' }) }
      if (html !== undefined) types['text/html'] = new Blob([html], { type: 'text/html' })
      await navigator.clipboard.write([new ClipboardItem(types)])
    }, clipboard)
    await this.page.keyboard.press(keys)
  }

  /** Presses the copy or cut shortcut and returns what the page put on the clipboard. */
  async copy(keys = 'ControlOrMeta+c'): Promise<Required<Clipboard>> {
    const listener = await this.page.evaluateHandle(() => {
      const copied = { text: '', html: '' }
      const stop = new AbortController()
      const record = ({ clipboardData }: ClipboardEvent): void => {
        copied.text = clipboardData?.getData('text/plain') ?? ''
        copied.html = clipboardData?.getData('text/html') ?? ''
      }
      for (const type of ['copy', 'cut'] as const) addEventListener(type, record, { signal: stop.signal })
      return { copied, stop }
    })
    await this.page.keyboard.press(keys)
    return listener.evaluate(({ copied, stop }) => {
      stop.abort()
      return copied
    })
  }

  async copyAll(keys?: string): Promise<Required<Clipboard>> {
    await this.find('p').first().click()
    await this.page.keyboard.press('ControlOrMeta+a')
    return this.copy(keys)
  }

  /** Pastes an image file at the cursor, or drops it on the title. */
  transferImage(event: 'paste' | 'drop', file: Buffer): Promise<void> {
    return this.find('h1').evaluate(
      (title, [type, bytes]) => {
        const data = new DataTransfer()
        data.items.add(new File([new Uint8Array(bytes)], '照片.png'))
        title.scrollIntoView({ block: 'center' })
        const { right, top } = title.getBoundingClientRect()
        const init = {
          bubbles: true,
          cancelable: true,
          clipboardData: data,
          dataTransfer: data,
          clientX: right - 9,
          clientY: top + 9,
        }
        title.dispatchEvent(type === 'paste' ? new ClipboardEvent(type, init) : new DragEvent(type, init))
      },
      [event, Array.from(file)] as const,
    )
  }
}
