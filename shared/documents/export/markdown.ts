import { dataUrl } from '#shared/plan/files/dataUrl.ts'
import type { FileContents, FileHash } from '#shared/plan/files/file.ts'
import { mastheadOf } from '#shared/plan/blocks/masthead.ts'
import { paragraph } from '#shared/reading/render/build.ts'
import type {
  ImageBlock,
  List,
  RenderedBlock,
  RenderedDocument,
  RenderedRun,
  RenderedTable,
  TableCell,
  TextBlock,
} from '#shared/reading/render/tree.ts'
import { walk } from '#shared/reading/render/walk.ts'
import { printable } from './characters.ts'
import type { ExportLoss, WrittenText } from './losses.ts'
import { markTags, wrapInTags } from './html.ts'
import { blocksToText, hangingIndent, rowFields } from './text.ts'

const DELIMITERS: Readonly<Record<string, string>> = { strong: '**', em: '*', 'strong,em': '***', s: '~~' }

const escapeText = (text: string): string =>
  printable(text)
    .replace(/[\\`*_[\]<>|~&#$]|!$/gu, '\\$&')
    .replaceAll('\n', '<br>')

/** Keeps a paragraph from being read as a list, a rule or code. */
const escapeStart = (text: string): string =>
  text.replace(/^[-+=]/u, '\\$&').replace(/^(\d+)([.)])/u, '$1\\$2')

const escapeUrl = (href: string): string =>
  href.replace(/[\s<>\\|`\p{Cc}]/gu, encodeURIComponent).replace(/[()]|&(?=#?\w+;)/gu, '\\$&')

/** CommonMark ignores a delimiter between punctuation and a letter, as in **要求：**按时. */
const canDelimit = (inside = '', outside = ' '): boolean =>
  /[\p{L}\p{N}]/u.test(inside) || (/\S/u.test(inside) && /[ \p{P}]/u.test(outside))

/** Uses Markdown's delimiters where they are unambiguous, and inline HTML elsewhere. */
function writeRun(run: RenderedRun, before: RenderedRun | undefined, after: RenderedRun | undefined): string {
  const tags = markTags(run)
  const delimiter = DELIMITERS[tags.join()]
  const isSafe =
    delimiter !== undefined &&
    !run.text.includes('\n') &&
    [before, after].every((other) => other === undefined || markTags(other).length === 0) &&
    canDelimit(run.text.at(0), before?.text.at(-1)) &&
    canDelimit(run.text.at(-1), after?.text.at(0))
  const text = escapeText(run.text)
  const marked = isSafe ? delimiter + text + delimiter : wrapInTags(tags, text)
  return run.href === undefined ? marked : `[${marked}](${escapeUrl(run.href)})`
}

function writeInline({ number, runs, note }: Pick<TextBlock, 'number' | 'runs' | 'note'>): string {
  const all = [{ text: number }, ...runs, { text: note }]
    .map((run) => ({ ...run, text: printable(run.text) }))
    .filter(({ text }) => text !== '')
  return all
    .map((run, index) => writeRun(run, all[index - 1], all[index + 1]))
    .join('')
    .trim()
}

const imageReference = (file: FileHash): string => `[image-${file.slice(0, 12)}]`
const writeImage = ({ alt, file }: ImageBlock): string => `![${escapeText(alt)}]${imageReference(file)}`

/** The data goes at the end, which keeps the text readable. */
const imageDefinitions = (files: FileContents): string =>
  [...files].map(([hash, file]) => `\n${imageReference(hash)}: ${dataUrl(file)}\n`).join('')

const writeCell = ({ blocks }: TableCell): string =>
  blocksToText(blocks, (block) =>
    block.type === 'image' ? writeImage(block) : writeInline(block),
  ).replaceAll('\n', '<br>')

function writeTable({ rows, columns }: RenderedTable): string {
  const lines = rows.map((row) => `| ${rowFields(row, columns, writeCell).join(' | ')} |`)
  return lines.toSpliced(1, 0, `|${' --- |'.repeat(columns)}`).join('\n')
}

/** Adjacent lists would merge into one, so they `alternate` their markers. */
function writeList({ ordered, start, items }: List, alternate: boolean): string {
  const [bullet, stop] = alternate ? ['+', ')'] : ['-', '.']
  return items
    .map((item, index) =>
      hangingIndent(ordered ? `${start + index}${stop} ` : `${bullet} `, writeBlocks(item.blocks)),
    )
    .join('\n')
}

function writeBlock(block: Exclude<RenderedBlock, List>): string {
  switch (block.type) {
    case 'heading':
      return `${'#'.repeat(block.level + 1)} ${writeInline(block)}`
    case 'monthHeading':
      return writeInline({ number: '', runs: [{ text: block.text, bold: true }], note: '' })
    case 'image':
      return writeImage(block)
    case 'table':
      return writeTable(block)
    default:
      // Numbers stay literal text: a Markdown list would renumber them.
      return escapeStart(writeInline(block))
  }
}

function writeBlocks(blocks: readonly RenderedBlock[]): string {
  const parts: string[] = []
  let adjacentLists = 0
  for (const block of blocks) {
    const text = block.type === 'list' ? writeList(block, adjacentLists % 2 === 1) : writeBlock(block)
    if (text === '') continue
    parts.push(text)
    adjacentLists = block.type === 'list' ? adjacentLists + 1 : 0
  }
  return parts.join('\n\n')
}

/** What the blocks use and Markdown cannot express. */
function lossesOf(blocks: readonly RenderedBlock[]): ExportLoss[] {
  const all = [...walk(blocks)]
  const cells = all.flatMap((block) => (block.type === 'table' ? block.rows.flat() : []))
  const losses: ExportLoss[] = []
  if (all.some((block) => 'align' in block && ((block.align ?? 'left') !== 'left' || 'indent' in block)))
    losses.push('alignment')
  if (cells.some(({ rowSpan, columnSpan }) => rowSpan > 1 || columnSpan > 1)) losses.push('merged-cells')
  if (cells.some((cell) => cell.blocks.some(({ type }) => type === 'list' || type === 'table')))
    losses.push('nested-blocks')
  return losses
}

/** GitHub Flavored Markdown. */
export const writeMarkdown = (
  { blocks, ...document }: RenderedDocument,
  files: FileContents = new Map(),
): WrittenText => ({
  text: `${writeBlocks([...Object.values(mastheadOf(document)).map((line) => paragraph(line)), ...blocks])}\n${imageDefinitions(files)}`,
  losses: lossesOf(blocks),
})
