import { Buffer } from 'node:buffer'
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import * as fc from 'fast-check'
import { strToU8, zipSync } from 'fflate'
import { describe, expect, test } from 'vitest'
import type { Plan } from '#shared/plan/plan.ts'
import { readInput } from '#shared/reading/inputs/formats/readInput.ts'
import { textOfFile } from '#shared/reading/inputs/docx/docx.ts'
import { blocksOfDocument } from '#shared/reading/inputs/textToBlocks.ts'
import { readPlan } from '#shared/reading/reader/read.ts'
import { testId } from '../../harness/ids.ts'

const LIBREOFFICE = readFileSync(join(import.meta.dirname, '../../fixtures/inputs/libreoffice.docx'))

const W = 'xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"'
const document = (body: string): string =>
  `<?xml version="1.0"?><w:document ${W}><w:body>${body}</w:body></w:document>`
const docx = (parts: Record<string, string>): Uint8Array =>
  zipSync(Object.fromEntries(Object.entries(parts).map(([name, xml]) => [`word/${name}.xml`, strToU8(xml)])))
const p = (words: string, properties = ''): string =>
  `<w:p><w:pPr>${properties}</w:pPr><w:r><w:t>${words}</w:t></w:r></w:p>`
const heading = (depth: number, words: string): string => p(words, `<w:pStyle w:val="h${depth}"/>`)
const numbered = (list: number, level: number): string =>
  `<w:numPr><w:ilvl w:val="${level}"/><w:numId w:val="${list}"/></w:numPr>`
const level = (at: number, format: string, text: string, start = 1): string =>
  `<w:lvl w:ilvl="${at}"><w:start w:val="${start}"/><w:numFmt w:val="${format}"/><w:lvlText w:val="${text}"/></w:lvl>`
const numbering = (levels: string, nums: string): string =>
  `<w:numbering ${W}><w:abstractNum w:abstractNumId="0">${levels}</w:abstractNum>${nums}</w:numbering>`

function textOf(bytes: Uint8Array): string {
  const read = textOfFile(bytes, TextDecoder)
  return read.ok ? read.document.text : `refused: ${read.why}`
}

function planOf(bytes: Uint8Array): Plan {
  const read = textOfFile(bytes, TextDecoder)
  if (!read.ok) throw new Error(read.why)
  const { front, blocks } = blocksOfDocument(read.document, testId)
  return readPlan(front, blocks)
}

const numberedLines = (format: string, text: string, count: number): string[] =>
  textOf(
    docx({
      document: document(Array.from({ length: count }, () => p('甲', numbered(1, 0))).join('')),
      numbering: numbering(level(0, format, text), '<w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>'),
    }),
  ).split('\n')
const textRun = (words: string): string => `<w:r><w:t>${words}</w:t></w:r>`
const compoundFile = (words: string): Uint8Array =>
  Uint8Array.from([0xd0, 0xcf, 0x11, 0xe0, ...new Uint8Array(600), ...Buffer.from(words, 'utf16le')])

describe('a plan saved by LibreOffice (source: libreoffice.fodt)', () => {
  const plan = planOf(LIBREOFFICE)

  test('has its title, goals and automatically numbered headings', () => {
    expect(plan.title).toBe('梧桐小学工会2026年工作计划')
    expect(plan.signedOn).toBe('2026-01-10')
    expect(plan.sections.map(({ heading, level: depth }) => `${depth} ${heading}`)).toEqual([
      '1 一、指导思想',
      '1 二、工作目标',
      '1 三、主要措施',
      '2 （一）健全民主管理',
      '2 （二）关心教职工生活',
      '1 四、月程安排',
    ])
    expect(plan.goals.map(({ value, unit }) => [value, unit])).toEqual([
      [3, '个'],
      [100, '%'],
    ])
  })

  test('has the items of its table, also under a merged month', () => {
    expect(
      plan.monthly
        .slice(2)
        .map(({ months, part, task, owner, pending }) => [months.join(), part, task, owner, pending]),
    ).toEqual([
      ['3', null, '庆祝“三八”妇女节', '李红', false],
      ['3', null, '教工运动会', '张强', false],
      ['3', null, '春游活动（待定）', '张强', true],
      ['9', 'early', '教师节座谈会', null, false],
    ])
  })
})

describe('automatic numbers', () => {
  test.each([
    ['chineseCountingThousand', '%1、', 11, '十一、甲'],
    ['japaneseCounting', '（%1）', 2, '（二）甲'],
    ['decimal', '%1.', 10, '10. 甲'],
    ['decimalEnclosedCircle', '%1', 3, '③ 甲'],
    ['decimalFullWidth', '%1、', 12, '１２、甲'],
    ['upperRoman', '%1.', 4, 'IV. 甲'],
    ['lowerLetter', '%1)', 2, 'b)甲'],
    ['ideographTraditional', '%1、', 3, '丙、甲'],
    ['bullet', '', 1, '• 甲'],
    ['none', '', 1, '甲'],
    ['a-format-of-tomorrow', '%1、', 2, '2、甲'],
  ])('%s', (format, text, count, last) => expect(numberedLines(format, text, count).at(-1)).toBe(last))

  test('sublevels restart under each parent, and a list restarts at an override', () => {
    const levels = `${level(0, 'chineseCounting', '%1、')}${level(1, 'decimal', '%1.%2')}`
    const nums =
      '<w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>' +
      '<w:num w:numId="2"><w:abstractNumId w:val="0"/><w:lvlOverride w:ilvl="0"><w:startOverride w:val="1"/></w:lvlOverride></w:num>'
    const places: [number, number][] = [
      [1, 0],
      [1, 1],
      [1, 1],
      [1, 0],
      [1, 1],
      [2, 0],
    ]
    expect(
      textOf(
        docx({
          document: document(places.map(([list, depth]) => p('甲', numbered(list, depth))).join('')),
          numbering: numbering(levels, nums),
        }),
      ).split('\n'),
    ).toEqual(['一、甲', '一.1 甲', '一.2 甲', '二、甲', '二.1 甲', '一、甲'])
  })

  test('a style numbers its paragraphs, unless one opts out', () => {
    const styles = `<w:styles ${W}><w:style w:styleId="h"><w:name w:val="heading 1"/><w:pPr><w:numPr><w:numId w:val="1"/></w:numPr></w:pPr></w:style><w:style w:styleId="i"><w:name w:val="own"/><w:basedOn w:val="h"/></w:style></w:styles>`
    const body = [
      p('甲', '<w:pStyle w:val="h"/>'),
      p('乙', '<w:pStyle w:val="i"/>'),
      p('丙', `<w:pStyle w:val="h"/>${numbered(0, 0)}`),
    ]
    const bytes = docx({
      document: document(body.join('')),
      styles,
      numbering: numbering(
        level(0, 'chineseCounting', '%1、'),
        '<w:num w:numId="1"><w:abstractNumId w:val="0"/></w:num>',
      ),
    })
    expect(textOf(bytes).split('\n')).toEqual(['一、甲', '二、乙', '丙'])
    expect(planOf(bytes).sections.map(({ heading }) => heading)).toEqual(['一、甲', '二、乙', '丙'])
  })
})

describe('a title styled as Heading 1', () => {
  const styles = `<w:styles ${W}>${[1, 2, 3].map((depth) => `<w:style w:styleId="h${depth}"><w:name w:val="heading ${depth}"/></w:style>`).join('')}</w:styles>`
  const levelsOf = (...lines: string[]): string[] => {
    const { title, sections } = planOf(docx({ document: document(lines.join('')), styles }))
    return [`title ${title}`, ...sections.map(({ heading: words, level: depth }) => `${depth} ${words}`)]
  }
  const name = '明德中学工会2026年工作计划'

  test('becomes the title, and sections start at level 1', () => {
    const lines = [p(''), heading(1, name), p('制定本计划。'), heading(2, '工作目标'), heading(3, '送温暖')]
    expect(levelsOf(...lines)).toEqual([`title ${name}`, '1 工作目标', '2 送温暖'])
  })

  test('stays a section if it has a sibling, is numbered, or follows the title', () => {
    const two = [heading(1, name), heading(1, '工作目标'), heading(2, '送温暖')]
    expect(levelsOf(...two)).toEqual([`title ${name}`, '1 工作目标', '2 送温暖'])
    expect(levelsOf(heading(1, '一、目标'), heading(2, '送温暖')).slice(1)).toEqual([
      '1 一、目标',
      '2 送温暖',
    ])
    const below = [p(name), heading(1, '工作目标'), heading(2, '送温暖')]
    expect(levelsOf(...below)).toEqual([`title ${name}`, '1 工作目标', '2 送温暖'])
  })
})

test('tracked insertions are read; deleted and moved-from text is not', () => {
  expect(
    textOf(
      docx({
        document: document(
          `<w:p>${textRun('新建')}<w:ins>${textRun('三')}</w:ins><w:del>${textRun('两')}</w:del><w:moveFrom>${textRun('旧')}</w:moveFrom><w:hyperlink>${textRun('家')}</w:hyperlink></w:p>`,
        ),
      }),
    ),
  ).toBe('新建三家')
})

const tc = (words: string, properties = ''): string =>
  `<w:tc><w:tcPr>${properties}</w:tcPr>${words
    .split('\n')
    .map((line) => p(line))
    .join('')}</w:tc>`
const mergeStart = '<w:vMerge w:val="restart"/>'
const mergeContinue = '<w:vMerge/>'
const colSpan = (columns: number): string => `<w:gridSpan w:val="${columns}"/>`
const tableOf = (...rows: string[][]): Uint8Array =>
  docx({
    document: document(
      `${p('2026年工作计划')}<w:tbl>${rows.map((cells) => `<w:tr>${cells.join('')}</w:tr>`).join('')}</w:tbl>`,
    ),
  })
const tableItems = (bytes: Uint8Array): string[] =>
  planOf(bytes).monthly.map(({ months, owner, task }) => [months.join(), owner ?? '', task].join(' '))
const cellsOf = (bytes: Uint8Array): unknown[] => {
  const read = textOfFile(bytes, TextDecoder)
  if (!read.ok) throw new Error(read.why)
  return blocksOfDocument(read.document, testId).blocks.flatMap(({ kind, text, cell }) =>
    kind === 'cell' ? [[cell?.row, cell?.column, cell?.rows ?? 1, cell?.columns ?? 1, text]] : [],
  )
}

describe('merged cells of a table', () => {
  test('a vertically merged month or owner applies to all its rows', () => {
    const bytes = tableOf(
      [tc('月份'), tc('工作内容'), tc('负责人')],
      [tc('三月', mergeStart), tc('庆祝妇女节'), tc('王红', mergeStart)],
      [tc('', mergeContinue), tc('植树活动'), tc('', mergeContinue)],
      [tc('', mergeContinue), tc('教工运动会'), tc('李明')],
      [tc('四月', mergeStart), tc('教工春游'), tc('张强')],
    )
    expect(tableItems(bytes)).toEqual([
      '3 王红 庆祝妇女节',
      '3 王红 植树活动',
      '3 李明 教工运动会',
      '4 张强 教工春游',
    ])
    expect(cellsOf(bytes)).toContainEqual([1, 0, 3, 1, '三月'])
    expect(cellsOf(bytes)).toContainEqual([4, 0, 1, 1, '四月'])
  })

  test('cells after a column span stay in their columns', () => {
    const bytes = tableOf(
      [tc('序号'), tc('时间'), tc('工作内容'), tc('负责人')],
      [tc('1'), tc('三月'), tc('庆祝妇女节'), tc('王红')],
      [tc('四月', colSpan(2)), tc('教工春游'), tc('李明')],
      [tc('全年坚持走访职工', colSpan(4))],
    )
    expect(cellsOf(bytes).slice(-4)).toEqual([
      [2, 0, 1, 2, '四月'],
      [2, 2, 1, 1, '教工春游'],
      [2, 3, 1, 1, '李明'],
      [3, 0, 1, 4, '全年坚持走访职工'],
    ])
    expect(tableItems(bytes).slice(0, 2)).toEqual(['3 王红 庆祝妇女节', '4 李明 教工春游'])
  })

  test('text in a covered cell is appended to the merged cell', () => {
    const bytes = tableOf(
      [tc('月份'), tc('工作内容')],
      [tc('三月', mergeStart), tc('庆祝妇女节')],
      [tc('（妇女月）', mergeContinue), tc('植树活动')],
      [tc('五月', '<w:hMerge w:val="restart"/>'), tc('劳动月', '<w:hMerge/>')],
    )
    expect(cellsOf(bytes)).toEqual([
      [0, 0, 1, 1, '月份'],
      [0, 1, 1, 1, '工作内容'],
      [1, 0, 2, 1, '三月\n（妇女月）'],
      [1, 1, 1, 1, '庆祝妇女节'],
      [2, 1, 1, 1, '植树活动'],
      [3, 0, 1, 2, '五月\n劳动月'],
    ])
    expect(tableItems(bytes)).toEqual(['3  庆祝妇女节', '3  植树活动'])
  })

  test('reads a two-row header and a fully merged row', () => {
    const bytes = tableOf(
      [tc('时间', mergeStart), tc('工作安排', colSpan(2)), tc('负责人', mergeStart)],
      [tc('', mergeContinue), tc('项目'), tc('具体内容'), tc('', mergeContinue)],
      [tc('三月', mergeStart), tc('文体', mergeStart), tc('教工运动会', mergeStart), tc('李明', mergeStart)],
      [tc('', mergeContinue), tc('', mergeContinue), tc('', mergeContinue), tc('', mergeContinue)],
      [tc('', mergeContinue), tc('生活'), tc('体检'), tc('', mergeContinue)],
    )
    expect(tableItems(bytes)).toEqual(['3 李明 教工运动会', '3 李明 体检'])
  })
})

describe('[P7][R8] an unreadable .docx is refused with a reason', () => {
  // Forge the entry's uncompressed size in the central directory to 1 GB.
  // It is not deflated, because an impossible compression ratio is reported as damage.
  const forgedSize = zipSync({ 'word/document.xml': new Uint8Array(1024) }, { level: 0 })
  const directory = Buffer.from(forgedSize).lastIndexOf(Buffer.from([0x50, 0x4b, 0x01, 0x02]))
  new DataView(forgedSize.buffer).setUint32(directory + 24, 1024 ** 3, true)

  test.each([
    ['an old .doc or .wps', compoundFile('WordDocument'), 'old-word'],
    ['a password-protected .docx', compoundFile('EncryptedPackage'), 'protected'],
    ['a PDF renamed .docx', Buffer.from('%PDF-1.7\n'), 'pdf'],
    ['another kind of zip file', zipSync({ 'a.txt': strToU8('甲') }), 'not-text'],
    ['half a .docx', LIBREOFFICE.subarray(0, LIBREOFFICE.length / 2), 'broken'],
    ['invalid XML', docx({ document: '<w:document' }), 'broken'],
    ['no text', docx({ document: document('<w:p/>') }), 'empty'],
    ['a DOCTYPE', docx({ document: `<!DOCTYPE a [<!ENTITY b "c">]>${document(p('&b;'))}` }), 'broken'],
    ['1 GB once inflated', forgedSize, 'too-large'],
    [
      'more than 2,000 entries',
      zipSync(
        Object.fromEntries(Array.from({ length: 2_001 }, (_, index) => [`word/${index}`, new Uint8Array()])),
      ),
      'too-large',
    ],
    ['more than 50,000 paragraphs', docx({ document: document(p('甲\n'.repeat(50_001))) }), 'too-long'],
    ['a text of more than 50,000 lines', Buffer.from('甲\n'.repeat(50_001)), 'too-long'],
    ['excessive nesting', docx({ document: document('<w:p>'.repeat(600)) }), 'broken'],
  ])('%s', async (_, bytes, why) =>
    expect(await readInput(bytes, 'plan.docx', TextDecoder)).toMatchObject({ ok: false, why }),
  )

  test('700 mutations of a real file neither crash nor hang', async () => {
    await fc.assert(
      fc.property(
        fc.array(fc.tuple(fc.nat(LIBREOFFICE.length - 1), fc.nat(255)), { minLength: 1, maxLength: 20 }),
        (changes) => {
          const bytes = Uint8Array.from(LIBREOFFICE)
          for (const [at, value] of changes) bytes[at] = value
          const read = textOfFile(bytes, TextDecoder)
          if (read.ok) expect(read.document.text.trim()).not.toBe('')
        },
      ),
      { numRuns: 700, seed: 20261121 },
    )
  })
})
