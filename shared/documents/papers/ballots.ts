/** 表决票: one sheet of identical slips, to copy and cut. */
import { paragraph } from '#shared/reading/render/build.ts'
import { laidOut } from '#shared/reading/render/layout.ts'
import type { RenderedBlock } from '#shared/reading/render/tree.ts'
import { cell, flush, grid, label, type Paper, POINTS } from './blocks.ts'
import type { Facts } from './facts.ts'
import { PEN_BLANK, inLanguages } from './words.ts'

const BALLOTS_PER_SHEET = 4
/** In millimetres. */
const SLIP_HEIGHT = 65

const WORDS = inLanguages({
  'zh-Hans': {
    title: '表　决　票',
    motion: '表决事项',
    instructions: '说明：请在所选一项下方的空格内画“○”，多选或无法辨认的为无效票。',
    anonymous: '本票不署名。',
    voter: '表决人（签名）',
  },
  'zh-Hant': {
    title: '表　決　票',
    motion: '表決事項',
    instructions: '說明：請在所選一項下方的空格內畫「○」，多選或無法辨認者為無效票。',
    anonymous: '本票不署名。',
    voter: '表決人（簽名）',
  },
  en: {
    title: 'Ballot paper',
    motion: 'Motion to adopt',
    instructions: 'Mark one box. A paper with several marks or an unclear mark is invalid.',
    anonymous: ' Do not write your name.',
    voter: 'Signature',
  },
})

function slip(facts: Facts): RenderedBlock[] {
  const { words, meeting } = facts
  const own = WORDS[facts.lang]
  const choices = Object.values(words.choices)
  const isSigned = meeting.method === 'named'
  const heading = { ...paragraph('', 'center'), runs: [{ text: own.title, bold: true as const }] }
  const signature = isSigned ? `　　${own.voter}${words.colon}${PEN_BLANK}${PEN_BLANK}` : ''
  return [
    paragraph(facts.name, 'center'),
    laidOut(heading, { points: 16, after: 0.1 }),
    grid([[own.motion, ...choices].map(label), [cell(facts.draft), ...choices.map(() => cell(''))]], {
      widths: facts.lang === 'en' ? [4, 1, 1, 1] : [6, 1, 1, 1],
      rowHeight: 13,
    }),
    flush(own.instructions + (isSigned ? '' : own.anonymous), { points: POINTS.note, before: 0.1 }),
    laidOut(paragraph(facts.date + signature, 'right'), { points: POINTS.note }),
    // The page's footer would be cut off.
    flush(facts.codeLine, { points: 8 }),
  ]
}

export const ballots = (facts: Facts): Paper => ({
  slips: true,
  blocks: [
    grid(
      Array.from({ length: BALLOTS_PER_SHEET }, () => [{ blocks: slip(facts) }]),
      { widths: [1], rowHeight: SLIP_HEIGHT, cutLines: true },
    ),
  ],
})
