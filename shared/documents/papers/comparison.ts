/** 修订对照表: an amendment against the plan that it replaces. */
import type { Block } from '#shared/plan/blocks/block.ts'
import type { BlockDifference } from '#shared/plan/compare/difference.ts'
import { imageLabel } from '#shared/plan/blocks/image.ts'
import type { DiffPiece } from '#shared/plan/compare/wordDifference.ts'
import { asTyped } from '#shared/reading/render/annex.ts'
import { heading, paragraph } from '#shared/reading/render/build.ts'
import type { RenderedRun, TextBlock } from '#shared/reading/render/tree.ts'
import { runsText, walk } from '#shared/reading/render/walk.ts'
import { redline, type RedlineVersion } from '#shared/record/adoption/redline.ts'
import { cell, flush, grid, label, type Paper, POINTS } from './blocks.ts'
import type { Facts } from './facts.ts'
import { breakTitle } from './title.ts'
import { inLanguages } from './words.ts'

const LANDSCAPE_TITLE_WIDTH = 28

const WORDS = inLanguages({
  'zh-Hans': {
    title: '修订对照表',
    columns: ['序号', '所在部分', '原条文', '修订后'],
    legend: '删除线为删去的内容，加粗并加下划线为新增或修改的内容。',
    notes: { added: '新增', removed: '删除', moved: '位置调整', reshaped: '所属月份或标注调整' },
    renumbered: '条文序号相应调整。',
    rest: '除上述修订外，其余内容不变。',
    none: '与原计划相比，内容没有变动。',
  },
  'zh-Hant': {
    title: '修訂對照表',
    columns: ['序號', '所在部分', '原條文', '修訂後'],
    legend: '刪除線為刪去的內容，粗體加底線為新增或修改的內容。',
    notes: { added: '新增', removed: '刪除', moved: '位置調整', reshaped: '所屬月份或標註調整' },
    renumbered: '條文序號相應調整。',
    rest: '除上述修訂外，其餘內容不變。',
    none: '與原計畫相比，內容沒有變動。',
  },
  en: {
    title: ' Table of amendments',
    columns: ['No.', 'Section', 'Before', 'After'],
    legend: 'Deleted text is struck through. New text is bold and underlined.',
    notes: { added: 'new', removed: 'deleted', moved: 'moved', reshaped: 'its month or details changed' },
    renumbered: 'Numbers change accordingly. ',
    rest: 'Everything else is unchanged.',
    none: 'Nothing differs from the adopted plan.',
  },
})

const withoutColon = (heading: string): string => heading.replace(/[:：]$/u, '')

const textOf = ({ text, images }: Block): string => (images?.[0] ? imageLabel(images[0].alt) : text)

function piecesOf(change: Exclude<BlockDifference, { kind: 'same' }>): DiffPiece[] {
  if (change.kind === 'added') return [{ kind: 'added', text: textOf(change.after) }]
  if (change.kind === 'removed') return [{ kind: 'removed', text: textOf(change.before) }]
  return change.after.images ? [{ kind: 'same', text: textOf(change.after) }] : change.pieces
}

const MARKS = { same: {}, added: { bold: true, underline: true }, removed: { strike: true } } as const

function side(
  pieces: readonly DiffPiece[],
  omitted: DiffPiece['kind'],
  note: string,
): { blocks: TextBlock[] } {
  const runs: RenderedRun[] = pieces
    .filter(({ kind }) => kind !== omitted)
    .map(({ kind, text }) => ({ text, ...MARKS[kind] }))
  return { blocks: [{ ...paragraph('', 'left'), runs, note }] }
}

const textBlocks = (version: RedlineVersion): Map<string | null, TextBlock> =>
  new Map(
    [...walk(asTyped(version).blocks)].flatMap((block) =>
      'runs' in block && block.id ? [[block.id, block]] : [],
    ),
  )

const wording = (block: TextBlock | undefined): string | undefined =>
  block && runsText(block.runs) + block.note

export function comparison(facts: Facts, original: RedlineVersion, amended: RedlineVersion): Paper {
  const own = WORDS[facts.lang]
  const [before, after] = [textBlocks(original), textBlocks(amended)]
  const note = (kind: keyof typeof own.notes): string => facts.words.aside(own.notes[kind])
  const rows: Parameters<typeof grid>[0][number][] = []
  let [section, subsection, isRenumbered] = ['', '', false]
  for (const change of redline(original, amended)) {
    const line = change.kind === 'removed' ? change.before : change.after
    const block = after.get(line.id) ?? before.get(line.id)
    const isSection = block?.type === 'heading' && block.level === 1
    if (isSection) section = withoutColon(line.text)
    if (line.kind === 'heading') subsection = ''
    const place = [section, change.row ?? subsection].filter(Boolean).join('\n')
    // A month heading is no block of its own.
    if (line.kind === 'heading' && block === undefined) subsection = withoutColon(line.text)
    if (change.kind === 'same') continue
    const pieces = piecesOf(change)
    if (pieces.every(({ text }) => text.trim() === '')) continue
    const isInPlace = change.kind === 'changed' && !change.moved && !change.reshaped
    if (isInPlace && block && wording(block) === wording(before.get(change.before.id))) {
      isRenumbered = true
      continue
    }
    const isSameText = pieces.every(({ kind }) => kind === 'same')
    const remark =
      change.kind !== 'changed' ? '' : change.moved ? note('moved') : isSameText ? note('reshaped') : ''
    rows.push([
      cell(String(rows.length + 1)),
      cell(place, 'left'),
      side(pieces, 'added', change.kind === 'added' ? note('added') : ''),
      side(pieces, 'removed', change.kind === 'removed' ? note('removed') : remark),
    ])
  }
  const small = { points: POINTS.small }
  const closing = (isRenumbered ? own.renumbered : '') + own.rest
  return {
    landscape: true,
    footer: facts.codeLine,
    blocks: [
      heading(breakTitle([facts.plan, own.title], LANDSCAPE_TITLE_WIDTH), 0),
      ...(rows.length === 0
        ? [flush(isRenumbered ? closing : own.none)]
        : [
            flush(own.legend + (facts.lang === 'en' ? ' ' : '') + closing, small),
            grid([own.columns.map(label), ...rows], { widths: [2, 6, 13, 13] }),
          ]),
    ],
  }
}
