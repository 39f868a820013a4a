/** A typed or pasted web address is a link that ends with the address, and follows its edits (RULES T18). */
import { Extension } from '@tiptap/core'
import type { Mark, Node } from '@tiptap/pm/model'
import { type EditorState, Plugin, PluginKey, type Transaction } from '@tiptap/pm/state'
import { ReplaceStep } from '@tiptap/pm/transform'
import type { EditorView } from '@tiptap/pm/view'
import { isLocalEdit } from '../yjs/binding.ts'
import { transferOf } from '../transferOf.ts'

type Range = { from: number; to: number }
/** A link that shows its own address, less the `scheme` that its words leave out. */
type OwnLink = Range & { mark: Mark; scheme: string }
/** The edits that wait for an input method to finish. */
type Edits = { typed: (Range & { isPasted: boolean })[]; links: OwnLink[] }

const NO_EDITS: Edits = { typed: [], links: [] }
/** ProseMirror reads the last letters of a composition 20 ms after its end. */
const COMPOSITION_END_MS = 30
const key = new PluginKey<Edits>('addresses')

/** Chinese has no spaces, so an address ends at the first character that is not ASCII. */
const CHARACTER = String.raw`[\w\-.~:/?#@!$&'()*+,;=%[\]]`
const RUNS = new RegExp(`(?:https?://|mailto:)(?=\\w)${CHARACTER}+`, 'gi')
const IN_ADDRESS = new RegExp(`^${CHARACTER}*`)
const WITH_LETTERS = new RegExp(`^(?:${CHARACTER}|\\p{L})*`, 'u')
const ADDRESS = /^(?:https?:\/\/[\p{L}\d]|mailto:[^@]+@\w)/iu

/** Without the punctuation of the sentence around it. */
function trimmed(run: string): string {
  let [depth, end] = [0, 0]
  for (; end < run.length; end++) {
    depth += Number('(['.includes(run.charAt(end))) - Number(')]'.includes(run.charAt(end)))
    if (depth < 0) break
  }
  while (end > 0 && ".,;:!?'*([".includes(run.charAt(end - 1))) end--
  return run.slice(0, end)
}

const textOf = (doc: Node, from: number, to: number): string => doc.textBetween(from, to, '\n', '\n')

/** The links of a block that show their own address, and that an edit at this range touches or continues. */
function ownLinksAt(doc: Node, edit: Range): OwnLink[] {
  const $from = doc.resolve(edit.from)
  if (!$from.parent.isTextblock) return []
  const links: (Range & { mark: Mark })[] = []
  $from.parent.forEach(({ marks, nodeSize }, offset) => {
    const [mark, last, from] = [
      marks.find(({ type }) => type.name === 'link'),
      links.at(-1),
      $from.start() + offset,
    ]
    if (mark && last?.to === from && last.mark.eq(mark)) last.to += nodeSize
    else if (mark) links.push({ from, to: from + nodeSize, mark })
  })
  return links.flatMap((link) => {
    const gap = textOf(doc, Math.min(link.to, edit.from), edit.from)
    if (link.from > edit.to || IN_ADDRESS.exec(gap)?.[0] !== gap) return []
    const [href, text] = [String(link.mark.attrs['href']), textOf(doc, link.from, link.to)]
    const scheme = ['', 'https://', 'http://', 'mailto:'].find((one) =>
      [one + text, `${one}${text}/`].includes(href),
    )
    return scheme === undefined ? [] : [{ ...link, scheme }]
  })
}

function withEdit(edits: Edits, tr: Transaction): Edits {
  let { typed, links } = edits
  const isPasted = transferOf(tr) !== undefined
  for (const [index, step] of tr.steps.entries()) {
    const [map, doc] = [step.getMap(), tr.docs[index]]
    if (!(step instanceof ReplaceStep) || doc === undefined) continue
    const touched = ownLinksAt(doc, step).filter(
      ({ from, to }) => !links.some((one) => one.from < to && from < one.to),
    )
    const mapped = <T extends Range>(range: T): T => ({
      ...range,
      from: map.map(range.from, -1),
      to: map.map(range.to, -1),
    })
    links = [...links, ...touched].map((link) => ({
      ...mapped(link),
      from: map.map(link.from, link.from < step.to ? -1 : 1),
    }))
    typed = [...typed.map(mapped), { from: step.from, to: step.from + step.slice.size, isPasted }]
  }
  return { typed, links }
}

/** Gives a link the address that its words now are, or removes it if they are none. */
function updateLinkAddress(
  tr: Transaction,
  { from, to, mark, scheme }: OwnLink,
  typed: readonly Range[],
): void {
  const $from = tr.doc.resolve(from)
  if (from >= to || !$from.parent.isTextblock) return
  const rest = textOf(tr.doc, from, $from.end())
  // Only the link's own words may be other than ASCII, as in an address that was set by hand.
  const own = /[^ -~]/u.test(String(mark.attrs['href']))
    ? (WITH_LETTERS.exec(rest.slice(0, to - from))?.[0] ?? '')
    : ''
  const words = trimmed(own + (IN_ADDRESS.exec(rest.slice(own.length))?.[0] ?? ''))
  const href = ADDRESS.test(words) || !words.includes('.') ? words : scheme + words
  const end = ADDRESS.test(href) ? from + words.length : from
  // Enter in a list writes the rest of the address again, in a new line.
  if (href !== mark.attrs['href']) for (const range of typed) tr.removeMark(range.from, range.to, mark)
  if (end < to) tr.removeMark(end, to, mark.type)
  if (end > from) tr.addMark(from, end, mark.type.create({ ...mark.attrs, href }))
}

/** Links each address that an edit has ended or pasted. */
function linkEnded(tr: Transaction, { from, to, isPasted }: Edits['typed'][number]): void {
  const { doc } = tr
  const type = doc.type.schema.marks['link']
  if (type === undefined || from >= to) return
  doc.nodesBetween(Math.max(0, from - 1), Math.min(to, doc.content.size), (node, position) => {
    if (!node.isTextblock) return true
    const [start, end] = [position + 1, position + node.nodeSize - 1]
    for (const { 0: run, index } of textOf(doc, start, end).matchAll(RUNS)) {
      const [first, last, href] = [start + index, start + index + run.length, trimmed(run)]
      // Enter adds a block behind this one. An edit that rewrites whole blocks ends no address.
      const isEnded =
        last < to && (last === end ? from - 1 <= last && last <= from : start <= from && from <= last)
      const isNew = isPasted ? first < to && from <= last : isEnded
      if (isNew && ADDRESS.test(href) && !doc.rangeHasMark(first, first + href.length, type))
        tr.addMark(first, first + href.length, type.create({ href }))
    }
    return false
  })
}

function relink(state: EditorState): Transaction {
  const { tr } = state
  const { links, typed } = key.getState(state) ?? NO_EDITS
  for (const link of links) updateLinkAddress(tr, link, typed)
  for (const edit of typed) linkEnded(tr, edit)
  return tr.setMeta(key, true)
}

/** An address that is pasted on other words makes them a link. */
function linkSelection(view: EditorView, href: string): boolean {
  const { doc, selection, schema, tr } = view.state
  const { from, to, empty } = selection
  const type = schema.marks['link']
  const isAddress = href.match(RUNS)?.[0] === href && ADDRESS.test(href)
  if (
    empty ||
    !isAddress ||
    !type ||
    /:\/\//u.test(textOf(doc, from, to)) ||
    ownLinksAt(doc, selection).length > 0
  )
    return false
  view.dispatch(tr.addMark(from, to, type.create({ href })))
  return true
}

export const AutoLinks = Extension.create({
  name: 'addresses',
  // Before the plugins that read a pasted line.
  priority: 1000,
  addProseMirrorPlugins: () => [
    new Plugin<Edits>({
      key,
      state: {
        init: () => NO_EDITS,
        apply: (tr, edits) => {
          if (tr.getMeta(key) || (tr.docChanged && !isLocalEdit(tr))) return NO_EDITS
          return tr.docChanged ? withEdit(edits, tr) : edits
        },
      },
      appendTransaction: (transactions, _before, state) => {
        const isComposing = transactions.some((tr) => tr.getMeta('composition') !== undefined)
        return transactions.some(isLocalEdit) && !isComposing ? relink(state) : null
      },
      props: {
        handlePaste: (view, _event, { content }) =>
          linkSelection(view, content.textBetween(0, content.size, '\n')),
        handleDOMEvents: {
          // A new mark would end the composition, so it waits until the editor has taken the last letters.
          compositionend: (view) => {
            setTimeout(() => {
              const tr = view.isDestroyed || view.composing ? null : relink(view.state)
              if (tr?.docChanged) view.dispatch(tr)
            }, COMPOSITION_END_MS)
          },
        },
      },
    }),
  ],
})
