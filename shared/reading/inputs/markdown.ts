import type { HeadingLevel } from '#shared/plan/blocks/block.ts'
import { type Mark, splitMarkedLines, type MarkedText } from '#shared/plan/blocks/marks.ts'
import { typedNumber } from '#shared/plan/numbering/numbering.ts'
import { TABLE } from '../reader/text.ts'
import type { ImportedCell } from './docx/cell.ts'
import type { DocumentText } from './docx/document.ts'
import { Omissions } from './omissions.ts'

/** Markdown, as .md files and as assistants write it: its signs are markup, not words of the plan. */

const HEADING = /^\s{0,3}(#{1,6})\s+(.*?)(?:\s+#+)?\s*$/u
const IMAGE = /!\[([^\]\n]{0,200})\](?:\([^)\n]{0,500}\)|\[[\w-]{1,40}\])/gu
const IMAGE_DATA = /^\[[\w-]{1,40}\]: data:image\//u
export const RULE = /^\s{0,3}(?:(?:-\s*){3,}|(?:\*\s*){3,}|(?:_\s*){3,})$/u
const ROW = /^\s*\|(.+)\|\s*$/u
export const DIVIDER = /^\s*(?:\|\s*)?(?::?-{2,}:?\s*\|\s*)+(?::?-{2,}:?\s*)?$/u
export const FENCE = /^\s{0,3}(?:```|~~~)/u
const STRONG = /\*\*(\S[^*\n]*?)\*\*/u
/** A bold line or label. Elsewhere the stars may hide a name or a figure: 张**、李**. */
const STRONG_LEAD = /^[\s\d.、•*+-]{0,8}\*\*[^\s*][^*\n]*(?:[:：]\*\*|\*\*(?![\p{L}\p{N}]))/u
/** YAML between two lines of dashes, or TOML between pluses. */
const FRONT_MATTER =
  /^(---|\+\+\+) *\r?\n(?=[a-z#])((?:(?:[\p{L}_][\p{L}\d_ -]{0,40}[:=].*|[ \t#].*|- .*)?\r?\n){1,60}?)(?:\1|\.\.\.) *(?:\r?\n|$)/iu
const TITLE_KEY = /^title ?[:=] *(?:[>|]-?\r?\n +)?(["']?)(\S.{0,200}?)\1 *$/imu

/** A text's body, the title in its front matter, and the other keys. A rule above a heading or month is no front matter. */
function splitFrontMatter(source: string): { body: string; title: string; others: string } {
  const [whole = '', , keys = ''] = FRONT_MATTER.exec(source) ?? []
  if (!/^(?:[a-z_]+|Title) ?[:=]/mu.test(keys)) return { body: source, title: '', others: '' }
  return {
    body: source.slice(whole.length),
    title: TITLE_KEY.exec(keys)?.[2] ?? '',
    others: keys.replace(TITLE_KEY, '').trim(),
  }
}

/** Whether a text is Markdown: two headings of it, or one and something else that only Markdown has; or a table as only Markdown has it. */
export function isMarkdown(text: string): boolean {
  if (splitFrontMatter(text).body !== text) return true
  let [signs, inlineSigns] = [0, 0]
  let before = ''
  for (const line of text.split('\n')) {
    if (HEADING.test(line)) signs += 2
    else if (STRONG_LEAD.test(line)) signs += 1
    else if (STRONG.test(line)) inlineSigns += 1
    else if (DIVIDER.test(line)) signs += ROW.test(before) ? 3 : 1
    if (signs + (signs > 0 ? inlineSigns : 0) >= 3) return true
    before = line
  }
  return false
}

/** What stands for where bold and italic words begin and end, until their places are known. */
const SIGNS: Readonly<Record<string, { name: 'bold' | 'italic'; isStart: boolean }>> = {
  '\uE000': { name: 'bold', isStart: true },
  '\uE001': { name: 'bold', isStart: false },
  '\uE002': { name: 'italic', isStart: true },
  '\uE003': { name: 'italic', isStart: false },
}
const SIGN = /[\uE000-\uE003]/u

/** Words without the signs of emphasis, code and links, bold and italic as marks; an address stays behind its words. */
export function plainMarkdown(written: string): MarkedText {
  // A text with such signs of its own keeps them, and loses the emphasis.
  const [bold, italic] = SIGN.test(written) ? ['$2', '$1'] : ['\uE000$2\uE001', '\uE002$1\uE003']
  const signed = written
    .replace(/(?<!\\)<strong>(.{1,500}?)<\/strong>/gu, bold.replace('$2', '$$1'))
    .replace(/(?<!\\)<em>(.{1,500}?)<\/em>/gu, italic)
    .replace(/(?<!\\)<\/?(?:strong|em|u|mark)>/gu, '')
    .replace(/(?<!\\)<br ?\/?>/gu, '\n')
    .replace(IMAGE, '$1')
    .replace(/\[([^\]\n]{1,200})\]\(((?:\\\S|[^)\s\\]){1,500})\)/gu, (_, said: string, to: string) =>
      said === to ? said : `${said}（${to}）`,
    )
    .replace(/(\*\*)(\S[^\n]{0,500}?)\1/gu, bold)
    // Underscores that touch a word are a blank (__月__日), and a star between a word and a figure multiplies.
    .replace(/(?<![\p{L}\p{N}_\\])(__)([^\s_][^\n]{0,500}?)(?<![\s_])\1(?![\p{L}\p{N}_])/gu, bold)
    .replace(/(?<![*\w\\])(?!(?<=\p{L})\*\d)\*(\S[^*\n]{0,500}?)\*(?![*\w])/gu, italic)
    .replace(/`([^`\n]{1,500})`/gu, '$1')
    .replace(/\\([\\`*_{}[\]()#+.!|<>~&$=-])/gu, '$1')
  return SIGN.test(written) || !SIGN.test(signed) ? { words: signed, marks: [] } : marked(signed)
}

/** Words with the marks that signs in them stand for. */
function marked(signed: string): MarkedText {
  const marks: Mark[] = []
  const open: Partial<Record<Mark['name'], number>> = {}
  let words = ''
  for (const char of signed) {
    const sign = SIGNS[char]
    if (sign === undefined) words += char
    else if (sign.isStart) open[sign.name] ??= words.length
    else {
      const from = open[sign.name] ?? words.length
      if (from < words.length) marks.push({ name: sign.name, from, to: words.length })
      delete open[sign.name]
    }
  }
  return { words, marks }
}

const cellsOf = (row: string): ImportedCell[] =>
  row.split(/(?<!\\)\|/u).map((cell) => plainMarkdown(cell.trim()))

/** The depth of first-level headings: an answer of an assistant may begin with ### or ####. The title is one higher, alone and without a number. */
function firstDepth(lines: readonly string[], hasTitle: boolean): number {
  const headings = lines.flatMap((line) => {
    const [, signs = '', words = ''] = HEADING.exec(line) ?? []
    return signs === '' ? [] : [{ depth: signs.length, words }]
  })
  const highest = headings.reduce((least, { depth }) => Math.min(least, depth), 6)
  const [first, ...others] = headings.filter(({ depth }) => depth === highest)
  const isTitle =
    !hasTitle &&
    others.length === 0 &&
    first === headings[0] &&
    typedNumber(plainMarkdown(first?.words ?? '').words) === null
  return isTitle ? highest + 1 : highest
}

/** A Markdown text as a document: its highest heading is the title when there is one of it, else like the others; tables become tables. */
export function markdownText(source: string): DocumentText {
  const lines: string[] = []
  const tables: ImportedCell[][][] = []
  const headings = new Map<number, HeadingLevel>()
  const marks = new Map<number, readonly Mark[]>()
  const { body, title, others } = splitFrontMatter(source)
  const all = body.split('\n')
  // The body may repeat the title.
  const hasTitle =
    title !== '' &&
    !all
      .find((line) => line.trim() !== '')
      ?.replace(/^#+/u, '')
      .trim()
      .endsWith(title)
  if (hasTitle) {
    headings.set(0, 0)
    lines.push(title)
  }
  const first = firstDepth(all, hasTitle)
  let rows: ImportedCell[][] = []
  const add = (text: MarkedText): void => {
    for (const { words, marks: own } of splitMarkedLines(text)) {
      if (own.length > 0) marks.set(lines.length, own)
      lines.push(words)
    }
  }
  const endTable = (): void => {
    if (rows.length > 0) {
      tables.push(rows)
      lines.push(TABLE)
    }
    rows = []
  }
  for (const [index, line] of all.entries()) {
    const row = ROW.exec(line)?.[1]
    const isTable = row !== undefined && (rows.length > 0 || DIVIDER.test(all[index + 1] ?? ''))
    if (rows.length > 0 && DIVIDER.test(line)) continue
    if (isTable) {
      rows.push(cellsOf(row))
      continue
    }
    endTable()
    if (RULE.test(line) || FENCE.test(line) || IMAGE_DATA.test(line)) continue
    const heading = HEADING.exec(line)
    if (heading === null) {
      add(plainMarkdown(line.replace(/^\s{0,3}>\s?/u, '').replace(/^(\s*)[-*+]\s+(?=\S)/u, '$1• ')))
      continue
    }
    const level = Math.min(4, (heading[1]?.length ?? 1) - first + 1)
    headings.set(lines.length, level === 0 ? 0 : level === 1 ? 1 : level === 2 ? 2 : level === 3 ? 3 : 4)
    add(plainMarkdown(heading[2] ?? ''))
  }
  endTable()
  const omitted = new Omissions()
  if (source.search(IMAGE) >= 0) omitted.add('image')
  if (others !== '') omitted.add('hidden', others)
  return { text: lines.join('\n'), tables, marked: headings, marks, omitted: omitted.list() }
}
