/** How a plan's Word file, printout and web page show whether it has been adopted. */
import type * as Y from 'yjs'
import { DRAFT_MARKS } from '#shared/plan/files/draftMark.ts'
import { formatDate } from '#shared/plan/calendar/formatDate.ts'
import type { Plan } from '#shared/plan/plan.ts'
import { paragraph } from '#shared/reading/render/build.ts'
import type { RenderedDocument } from '#shared/reading/render/tree.ts'
import { blockText, isTitleBlock } from '#shared/reading/render/walk.ts'
import { correctionLines } from '#shared/record/adoption/explainCorrections.ts'
import type { FrozenPlan } from '#shared/record/adoption/frozen.ts'
import { frontOf } from '#shared/text/fromDoc.ts'
import {
  type Adoption,
  adoptionNote,
  closingNotes,
  codeLine,
  type AdoptingMeeting,
  underTitle,
} from './adoption.ts'
import { textWidth } from './characters.ts'

/** A `preview` looks like the file that a meeting would adopt, but has no code. `unmarked` adds nothing. */
export type Edition =
  | { kind: 'draft' | 'unmarked' }
  | { kind: 'preview'; meeting: AdoptingMeeting }
  | { kind: 'adopted'; adoption: Adoption }

export type PrintedEdition = {
  document: RenderedDocument
  /** A small line on every page; '' for none. */
  footer: string
  /** Follows the title in the file's name. */
  suffix: string
}

type EditionSource = {
  doc: Y.Doc
  frozen?: FrozenPlan | undefined
  adoption?: Adoption | undefined
  edition?: Edition | undefined
}

/** A summary (总结) is handed in without a vote, so it is a draft only while it is put to one. */
export function editionOf({ doc, frozen, adoption, edition }: EditionSource): Edition {
  if (adoption) return { kind: 'adopted', adoption }
  return edition ?? { kind: frozen === undefined && frontOf(doc).summary ? 'unmarked' : 'draft' }
}

const WORDS = {
  'zh-Hans': {
    preview: '（预览）',
    void: '（通过无效）',
    previewFooter: '预览，尚未通过。通过后这里是校验码',
    adopted: (day: string, amended: boolean) => `（${day}${amended ? '修订' : ''}通过）`,
  },
  'zh-Hant': {
    preview: '（預覽）',
    void: '（通過無效）',
    previewFooter: '預覽，尚未通過。通過後這裡是校驗碼',
    adopted: (day: string, amended: boolean) => `（${day}${amended ? '修訂' : ''}通過）`,
  },
  en: {
    preview: ' (preview)',
    void: ' (adoption void)',
    previewFooter: 'Preview, not adopted. The verification code will be here',
    adopted: (day: string, amended: boolean) => ` (${amended ? 'amended' : 'adopted'} ${day})`,
  },
} satisfies Record<Plan['lang'], unknown>

/** Characters of 二号 in a line. */
const TITLE_WIDTH = 20

/** The author has said already that this is a draft. */
const OWN_MARK = /[（(](?:草案|初稿|(?:[征徵]求意[见見]|[讨討][论論]|送[审審]|[审審][议議])稿|draft)[）)]/iu

/** The mark is the title's `note`, so that it is generated text to a Word review. */
function withDraftMark(document: RenderedDocument): RenderedDocument {
  const { blocks, lang } = document
  const mark = DRAFT_MARKS[lang]
  const index = underTitle(document) - 1
  const title = blocks[index]
  if (!isTitleBlock(title)) return { ...document, blocks: [paragraph(mark.trim(), 'center'), ...blocks] }
  const next = blocks[index + 1]
  const below = next && 'runs' in next ? blockText(next).trim() : ''
  if (OWN_MARK.test(blockText(title)) || OWN_MARK.exec(below)?.[0] === below) return document
  // The mark is never split over two lines.
  const used = textWidth(blockText(title).split('\n').at(-1) ?? '') % TITLE_WIDTH || TITLE_WIDTH
  const note = lang === 'en' || used + textWidth(mark) <= TITLE_WIDTH ? mark : `\n${mark}`
  return { ...document, blocks: blocks.with(index, { ...title, note }) }
}

function withNote(
  document: RenderedDocument,
  meeting: AdoptingMeeting,
  locale: string | undefined,
): RenderedDocument {
  const note = paragraph(adoptionNote(meeting, document.lang, locale), 'center')
  return { ...document, blocks: document.blocks.toSpliced(underTitle(document), 0, note) }
}

export function printEdition(document: RenderedDocument, edition: Edition, locale?: string): PrintedEdition {
  const { lang, title } = document
  const words = WORDS[lang]
  switch (edition.kind) {
    case 'unmarked':
      return { document, footer: '', suffix: '' }
    case 'draft': {
      const suffix = OWN_MARK.test(title ?? '') ? '' : DRAFT_MARKS[lang]
      return { document: withDraftMark(document), footer: '', suffix }
    }
    case 'preview':
      return {
        document: withNote(document, edition.meeting, locale),
        footer: words.previewFooter,
        suffix: words.preview,
      }
    case 'adopted': {
      const { code, date, amended = false, isVoid } = edition.adoption
      const blocks = [...document.blocks, ...closingNotes(correctionLines(edition.adoption, lang, locale))]
      return {
        document: withNote({ ...document, blocks }, edition.adoption, locale),
        footer: codeLine(code, lang),
        suffix: isVoid ? words.void : words.adopted(formatDate(date, lang, locale), amended),
      }
    }
  }
}
