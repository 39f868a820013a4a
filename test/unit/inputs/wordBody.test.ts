import { strToU8, zipSync } from 'fflate'
import { expect, test } from 'vitest'
import { wordCellText, WordBody } from '#shared/documents/review/wordBody.ts'
import { textOfFile } from '#shared/reading/inputs/docx/docx.ts'

const run = (text: string): string => `<r><t>${text}</t></r>`
const p = (content: string, properties = ''): string => `<p><pPr>${properties}</pPr>${content}</p>`
const either = (choice: string, fallback: string): string =>
  `<AlternateContent><Choice>${choice}</Choice><Fallback>${fallback}</Fallback></AlternateContent>`
const symbol = (hex: string, text: string): string =>
  `<r>${either(`<symEx char="${hex}"/>`, `<t>${text}</t>`)}</r>`
const tc = (text: string, properties = ''): string =>
  `<tc><tcPr>${properties}</tcPr>${p(text && run(text))}</tc>`
const tr = (cells: string, properties = ''): string => `<tr><trPr>${properties}</trPr>${cells}</tr>`
const DELETED_MARK = '<rPr><del/></rPr>'

/** The lines that the import and the review each find. A table's line lists the cells that start in it. */
function readBoth(body: string): { imported: string[]; reviewed: string[] } {
  const xml = `<document><body>${body}</body></document>`
  const read = textOfFile(zipSync({ 'word/document.xml': strToU8(xml) }), TextDecoder)
  if (!read.ok) throw new Error(read.why)
  const [table] = read.document.tables
  return {
    imported:
      table?.map((cells) => cells.map(({ words }) => words).join('|')) ?? read.document.text.split('\n'),
    reviewed: new WordBody(xml).blocks.flatMap(
      ({ text, rows }) =>
        rows?.map((cells) =>
          cells
            .filter(({ continues }) => !continues)
            .map(wordCellText)
            .join('|'),
        ) ?? text,
    ),
  }
}

test.each([
  ['an inserted symbol', p(run('每组8') + symbol('2192', '→') + run('12人')), ['每组8→12人']],
  ['an emoji', p(symbol('1F389', '🎉') + run('联欢')), ['🎉联欢']],
  ['a symbol without a fallback', p(`<r><symEx char="2461"/></r>${run('签到')}`), ['②签到']],
  ['a symbol with a damaged code', p(symbol('zz', '★') + run('重点')), ['★重点']],
  ['an unknown alternative', p(run('3') + either('<future/>', run('～')) + run('5场')), ['3～5场']],
  ['the same words in both alternatives', p(either(run('棋赛'), run('棋赛'))), ['棋赛']],
  [
    'a phonetic guide',
    p(`<r><ruby><rt>${run('qí')}</rt><rubyBase>${run('棋')}</rubyBase></ruby></r>`),
    ['棋'],
  ],
  ['a deleted paragraph mark', p(run('举办'), DELETED_MARK) + p(run('棋赛')), ['举办棋赛']],
  ['a moved paragraph mark', p(run('举办'), '<rPr><moveFrom/></rPr>') + p(run('棋赛')), ['举办棋赛']],
  [
    'a deleted paragraph',
    p(run('甲')) + p(`<del>${run('乙')}</del>`, DELETED_MARK) + p(run('丙')),
    ['甲', '丙'],
  ],
  ['an inserted paragraph mark', p(run('甲'), '<rPr><ins/></rPr>') + p(run('乙')), ['甲', '乙']],
  [
    'a deleted row',
    `<tbl>${tr(tc('3月') + tc('春游'), '<del/>')}${tr(tc('4月') + tc('棋赛'))}</tbl>`,
    ['4月|棋赛'],
  ],
  ['a deleted cell', `<tbl>${tr(tc('4月') + tc('旧', '<cellDel/>') + tc('棋赛'))}</tbl>`, ['4月|棋赛']],
  [
    'a tracked merge',
    `<tbl>${tr(tc('4月', '<cellMerge vMerge="rest"/>') + tc('棋赛'))}${tr(tc('', '<cellMerge vMerge="cont"/>') + tc('春游'))}</tbl>`,
    ['4月|棋赛', '春游'],
  ],
  [
    'a cell’s format before a tracked change',
    `<tbl>${tr(tc('4月') + tc('棋赛'))}${tr(tc('5月', '<tcPrChange><tcPr><vMerge/></tcPr></tcPrChange>') + tc('春游'))}</tbl>`,
    ['4月|棋赛', '5月|春游'],
  ],
])('the import and the review read %s alike', (_name, body, lines) => {
  expect(readBoth(body)).toEqual({ imported: lines, reviewed: lines })
})
