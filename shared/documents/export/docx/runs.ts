import {
  ExternalHyperlink,
  InternalHyperlink,
  type IRunOptions,
  type ParagraphChild,
  Tab,
  TextRun,
} from 'docx'
import type { RenderedRun } from '#shared/reading/render/tree.ts'
import { printable } from '../characters.ts'
import { RED } from './officialStyles.ts'

/** Elements to insert at an offset in a paragraph's text. */
export type RunInsertion = { offset: number; children: ParagraphChild[] }

/** Also splits after "{", because the library replaces its own {placeholders} anywhere in the XML. */
export const textRuns = (text: string, format: IRunOptions = {}): TextRun[] =>
  printable(text)
    .split(/([\n\t])|(?<=\{)/u)
    .filter(Boolean)
    .map((part) => {
      if (part === '\n') return new TextRun({ break: 1 })
      return new TextRun(part === '\t' ? { ...format, children: [new Tab()] } : { ...format, text: part })
    })

function formatted(
  { bold, italic, underline, strike, highlight, superscript, subscript, red, href }: RenderedRun,
  text: string,
  size: number | undefined,
): ParagraphChild[] {
  const format: IRunOptions = {
    size,
    bold,
    italics: italic,
    strike,
    underline: underline && {},
    highlight: highlight && 'yellow',
    superScript: superscript,
    subScript: subscript,
    color: red && RED,
  }
  if (href === undefined || text === '') return textRuns(text, format)
  if (href.startsWith('#'))
    return [new InternalHyperlink({ anchor: href.slice(1), children: textRuns(text, format) })]
  const children = textRuns(text, { ...format, style: 'Hyperlink' })
  return [new ExternalHyperlink({ link: printable(href).replace(/[\s"<>]/gu, encodeURIComponent), children })]
}

/** `size` is in half-points. */
export function inlineContent(
  runs: readonly RenderedRun[],
  markers: readonly RunInsertion[],
  size?: number,
): ParagraphChild[] {
  const pending = markers.toSorted((a, b) => a.offset - b.offset)
  const parts: ParagraphChild[][] = []
  let start = 0
  for (const run of runs) {
    let from = 0
    while (pending[0] !== undefined && pending[0].offset < start + run.text.length) {
      const to = pending[0].offset - start
      parts.push(formatted(run, run.text.slice(from, to), size), pending[0].children)
      pending.shift()
      from = to
    }
    parts.push(formatted(run, run.text.slice(from), size))
    start += run.text.length
  }
  return [...parts, ...pending.map(({ children }) => children)].flat()
}
