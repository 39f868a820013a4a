import { type NoticeLine, type NoticePart, noticeParts } from '../reader/frontMatter.ts'
import { ANNEX_IDS } from './annex.ts'
import type { LaidOut } from './layout.ts'
import type { TextBlock } from './tree.ts'
import { blockText, isTitleBlock, mayStartPage } from './walk.ts'

function lineOf(block: LaidOut): NoticeLine {
  const startsPage = mayStartPage(block) && block.page !== undefined
  // A form has laid out its own lines.
  if (!('runs' in block) || block.layout) return { kind: 'other', text: '', startsPage }
  const kind = isTitleBlock(block) ? 'title' : block.type === 'signature' ? 'signature' : 'text'
  return { kind, text: blockText(block), startsPage }
}

/** The annex's lines are known by their ids, also in English and before an attachment that has no page of its own. */
function annexPart(block: TextBlock): NoticePart | undefined {
  if (block.id === ANNEX_IDS.label) return 'label'
  if (block.id === ANNEX_IDS.title) return 'annexTitle'
  if (block.id !== ANNEX_IDS.note) return undefined
  const text = blockText(block)
  return /^\d/u.test(text) ? 'noteItem' : /^附件：\d/u.test(text) ? 'numberedNote' : 'note'
}

/** The blocks that GB/T 9704 lays out in their own way, by their index. */
export function noticePartsByIndex(blocks: readonly LaidOut[]): Map<number, NoticePart> {
  const parts = noticeParts(blocks.map(lineOf))
  for (const [index, block] of blocks.entries()) {
    const part = 'runs' in block && annexPart(block)
    if (part) parts.set(index, part)
  }
  return parts
}
