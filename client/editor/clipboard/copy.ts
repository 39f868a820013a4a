import { type Selection, TextSelection } from '@tiptap/pm/state'
import type { EditorView } from '@tiptap/pm/view'
import { toHexString } from 'lib0/buffer'
import { fingerprint, StandardIrreducible32 } from 'lib0/hash/rabin'
import { encodeUtf8 } from 'lib0/string'
import { blocksToHtml, escapeHtml, inlineHtml, withImageSources } from '#shared/documents/export/html.ts'
import { blocksToText } from '#shared/documents/export/text.ts'
import { dataUrl } from '#shared/plan/files/dataUrl.ts'
import { runsText } from '#shared/reading/render/walk.ts'
import { shownFile } from '../../ui/files/watchFileUrl.ts'
import { renderSelection } from './renderSelection.ts'
import { labelOfNode } from '../readings/typedPlan.ts'
import { pluginExtension } from '../pluginExtension.ts'

/** Holds the editor's own HTML, without numbers, which a paste into Gongni uses instead of the visible HTML. */
const SOURCE = 'data-gongni-source'

/** A checksum of the visible text: another editor may keep the attributes while the text is changed. */
const CHECKSUM = 'data-gongni-checksum'

const parseHtml = (html: string): HTMLElement => new DOMParser().parseFromString(html, 'text/html').body
const checksum = (body: HTMLElement): string =>
  toHexString(fingerprint(StandardIrreducible32, encodeUtf8(body.textContent.replace(/\s/gu, ''))))

/** The last copied block with and without its number, for pastes that carry plain text only. */
let lastBlock: { shown: string; bare: string } | null = null

/** Keeps the clipboard within what a paste accepts. Gongni itself needs only the hashes. */
const MAX_EMBEDDED_BYTES = 5_000_000

/** For pasting into other programs. */
function embedImages(html: string): string {
  let total = 0
  return withImageSources(html, (hash) => {
    const file = shownFile(hash)
    total += file?.bytes.length ?? 0
    return total > MAX_EMBEDDED_BYTES ? undefined : dataUrl(file)
  })
}

function writeClipboard(view: EditorView, selection: Selection, event: ClipboardEvent): boolean {
  const { clipboardData } = event
  if (selection.empty || clipboardData === null) return false
  const blocks = renderSelection(view.state, selection)
  const [first] = blocks
  const isInline = selection.$from.parent.isTextblock && selection.$from.sameParent(selection.$to)
  const inline = isInline && first !== undefined && 'runs' in first ? first : null
  const [tag, html] = inline === null ? ['div', blocksToHtml(blocks)] : ['span', inlineHtml(inline)]
  const source = view.serializeForClipboard(selection.content()).dom.innerHTML
  const text = blocksToText(blocks)
  lastBlock = inline && { shown: text, bare: runsText(inline.runs) + inline.note }
  const attributes = `${SOURCE}="${escapeHtml(source)}" ${CHECKSUM}="${checksum(parseHtml(html))}"`
  clipboardData.setData('text/html', `<${tag} ${attributes}>${embedImages(html)}</${tag}>`)
  clipboardData.setData('text/plain', text)
  event.preventDefault()
  return true
}

/** The page's selection, clipped to the text. A read-only editor has no focus, so Ctrl+A selects the whole page. */
function pageSelection(view: EditorView): Selection | null {
  const selection = document.getSelection()
  if (selection === null || selection.isCollapsed) return null
  const range = selection.getRangeAt(0)
  if (!range.intersectsNode(view.dom)) return null
  const { doc } = view.state
  const resolve = (node: Node, offset: number, outside: number) =>
    doc.resolve(view.dom.contains(node) ? view.posAtDOM(node, offset) : outside)
  return TextSelection.between(
    resolve(range.startContainer, range.startOffset, 0),
    resolve(range.endContainer, range.endOffset, doc.content.size),
  )
}

function sourceHtml(html: string): string {
  if (!html.includes(SOURCE)) return html
  const body = parseHtml(html)
  const wrapper = body.querySelector(`[${SOURCE}]`)
  return wrapper?.getAttribute(CHECKSUM) === checksum(body) ? (wrapper.getAttribute(SOURCE) ?? html) : html
}

function isInNumberedBlock({ state }: EditorView): boolean {
  const { $from } = state.selection
  return $from.depth === 1 && Boolean(labelOfNode(state, $from.parent)?.number.trim())
}

/** Copies what the page shows, numbers and month headings included, and pastes it back without doubling them. */
export const CopyAsShown = pluginExtension('copyAsShown', () => ({
  view: (view) => {
    const onCopy = (event: ClipboardEvent): void => {
      const selection = view.hasFocus() && view.editable ? null : pageSelection(view)
      if (selection !== null) writeClipboard(view, selection, event)
    }
    document.addEventListener('copy', onCopy, true)
    return { destroy: () => document.removeEventListener('copy', onCopy, true) }
  },
  props: {
    handleDOMEvents: {
      copy: (view, event) => event.defaultPrevented || writeClipboard(view, view.state.selection, event),
      cut: (view, event) => {
        if (!view.editable || !writeClipboard(view, view.state.selection, event)) return false
        view.dispatch(view.state.tr.deleteSelection().scrollIntoView().setMeta('uiEvent', 'cut'))
        return true
      },
    },
    transformPastedHTML: sourceHtml,
    transformPastedText: (text, _plain, view) =>
      text === lastBlock?.shown && isInNumberedBlock(view) ? lastBlock.bare : text,
  },
}))
