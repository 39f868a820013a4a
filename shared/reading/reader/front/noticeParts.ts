/**
 * Finds the parts of a document that GB/T 9704 lays out in their own way. The parts are not stored in the rendered
 * document, but they decide where a plan's annex is named and how it is numbered.
 */
import { mayBeAddressee } from './notice.ts'

/**
 * `addressee` is the 主送机关. `note` lists the attachments above the signature (附件：…); `numberedNote` does so with
 * numbers, and `noteItem` is its second or a later line. `label` (附件1) and `annexTitle` head an attachment's page.
 */
export type NoticePart = 'addressee' | 'note' | 'numberedNote' | 'noteItem' | 'label' | 'annexTitle'

/** A top-level block. `text` has its number. `other` is a table, list, image or month heading. */
export type NoticeLine = { kind: 'title' | 'text' | 'signature' | 'other'; text: string; startsPage: boolean }

const LABEL = /^附\s?件\s?(?:(?:\d{1,2}|[一二三四五六七八九十]{1,2})\s?[:：]?)?$/u
const NOTE = /^附\s?件\s?[:：]\s*/u
const NUMBERED = /^\d{1,2}\s?[.．、]/u
const TITLE = /^(?![一二三四五六七八九十\d]{1,2}[、.．]|[（(])[^。；;：:]{2,60}$/u
/** （草案） or the date of adoption, between the title and the addressee. */
const SUBTITLE = /^[（(].*[）)]$/u

export const isAttachmentLabel = (text: string): boolean => LABEL.test(text.trim())

/** The parts by the index of their line. */
export function noticeParts(all: readonly NoticeLine[]): Map<number, NoticePart> {
  const parts = new Map<number, NoticePart>()
  const lines: (NoticeLine & { index: number })[] = []
  let startsPage = false
  for (const [index, line] of all.entries()) {
    const text = line.text.trim()
    startsPage ||= line.startsPage
    if (text === '' && line.kind !== 'other') continue
    lines.push({ kind: line.kind, text, startsPage, index })
    startsPage = false
  }
  const textAt = (at: number): string => (lines[at]?.kind === 'text' ? lines[at].text : '')
  const isBelowTitle = (at: number): boolean =>
    lines[SUBTITLE.test(textAt(at - 1)) ? at - 2 : at - 1]?.kind === 'title'
  for (const [at, { index, kind, text, startsPage: isOnTop }] of lines.entries()) {
    if (kind !== 'text') continue
    const name = text.startsWith('附') && NOTE.test(text) ? text.replace(NOTE, '') : null
    if (isBelowTitle(at) && mayBeAddressee(text)) parts.set(index, 'addressee')
    else if (LABEL.test(text) || (name === '' && (isOnTop || at === 0))) {
      parts.set(index, 'label')
      if (TITLE.test(textAt(at + 1))) parts.set(lines[at + 1]?.index ?? -1, 'annexTitle')
    } else if (name !== null && !isOnTop) {
      let end = at + 1
      while (NUMBERED.test(textAt(end))) end += 1
      const next = lines[end]
      // Otherwise it heads an attachment that follows in the text.
      if (next && next.kind !== 'signature' && !next.startsPage && !LABEL.test(next.text)) continue
      // Without a signature to end it, 附件：月度安排 above a numbered list is such a heading too.
      if (end > at + 1 && name !== '' && !NUMBERED.test(name)) continue
      parts.set(index, NUMBERED.test(name) ? 'numberedNote' : 'note')
      for (const item of lines.slice(at + 1, end)) parts.set(item.index, 'noteItem')
    }
  }
  return parts
}

/** The indent of a note's first line and of its further lines, in characters. Names line up below each other. */
export const NOTE_INDENTS: Partial<Record<NoticePart, readonly [first: number, rest: number]>> = {
  note: [2, 5],
  numberedNote: [2, 6],
  noteItem: [5, 6],
}
