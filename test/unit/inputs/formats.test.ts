import { readFileSync } from 'node:fs'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { describe, expect, test } from 'vitest'
import writeExcelFile, { type CellObject } from 'write-excel-file/universal'
import { importOf } from '../../harness/importing.ts'

const run = (text: string, property = ''): string => `<r><rPr>${property}</rPr><t>${text}</t></r>`
const p = (...runs: string[]): string => `<p>${runs.join('')}</p>`
const field = (type: string): string => `<r><fldChar fldCharType="${type}"/></r>`
const relationships = (types: readonly string[], folder = ''): string =>
  `<Relationships>${types.map((type) => `<Relationship Id="${type}" Type="x/${type}" Target="${folder}${type}.xml"/>`).join('')}</Relationships>`

/** A .docx whose parts can be found only through its relationships. */
const docx = (body: string, parts: Record<string, string> = {}): Uint8Array =>
  zipSync({
    '_rels/.rels': strToU8(relationships(['officeDocument'], '/text/')),
    'text/_rels/officeDocument.xml.rels': strToU8(relationships(Object.keys(parts))),
    ...Object.fromEntries(
      Object.entries({ ...parts, officeDocument: body }).map(([name, xml]) => [
        `text/${name}.xml`,
        strToU8(`<root>${xml}</root>`),
      ]),
    ),
  })

describe('.docx', () => {
  test.each([
    ['struck', run('4', '<dstrike/>')],
    ['hidden', run('4', '<vanish/>')],
    ['deleted', '<del><r><delText>4</delText></r></del>'],
    ['equation', `<oMath>${run('4')}</oMath>`],
    [
      'contents',
      `${field('begin')}<r><instrText>TOC \\h</instrText></r>${field('separate')}${run('4')}${field('end')}`,
    ],
  ])('%s text is reported and not read', async (kind, xml) => {
    expect(await importOf(docx(p(run('新建书屋'), xml, run('6个。', '<strike val="0"/>'))))).toMatchObject({
      plan: { goals: [{ value: 6 }] },
      omitted: [{ kind, text: '4' }],
    })
  })

  test('styles strike and hide text, unless the run turns that off', async () => {
    const styles =
      '<style styleId="old"><strike/></style><style styleId="older"><basedOn val="old"/></style><style styleId="note"><vanish/></style>'
    const body = [
      p(
        '<pPr><pStyle val="note"/></pPr>',
        run('样例'),
        run('发展会员', '<vanish val="0"/>'),
        run('20名。', '<rStyle val="note"/>'),
      ),
      p(run('新建书屋'), run('4', '<rStyle val="older"/>'), run('6个。')),
    ]
    expect(await importOf(docx(body.join(''), { styles }))).toMatchObject({
      blocks: [{ text: '发展会员20名。' }, { text: '新建书屋6个。' }],
      omitted: [
        { kind: 'hidden', text: '样例' },
        { kind: 'struck', text: '4' },
      ],
    })
  })

  test('headers, notes and comments are reported, page numbers are not', async () => {
    const parts = {
      header: run('内部资料'),
      footer: run('第 2 页'),
      footnotes: run('含退休人员'),
      comments: run('再议'),
    }
    expect((await importOf(docx(p(run('办好食堂。')), parts))).omitted).toEqual([
      { kind: 'header', text: '内部资料' },
      { kind: 'footnotes', text: '含退休人员' },
      { kind: 'comments', text: '再议' },
    ])
  })

  test.each([
    ['Symbol', '2～4', []],
    ['Webdings', '2□4', [{ kind: 'symbol' }]],
  ])('a %s character keeps figures apart', async (font, text, omitted) => {
    expect(
      await importOf(docx(p(run('2'), `<r><sym font="${font}" char="F07E"/></r>`, run('4')))),
    ).toMatchObject({ blocks: [{ text }], omitted })
  })

  test('a month that is only an automatic number is read, under a merged title row', async () => {
    const numbering =
      '<abstractNum abstractNumId="0"><lvl ilvl="0"><start val="9"/><numFmt val="decimal"/><lvlText val="%1月"/></lvl></abstractNum><num numId="1"><abstractNumId val="0"/></num>'
    const rows = [
      `<gridSpan val="2"/>${p(run('秋季安排表'))}`,
      `${p(run('时间'))}</tc><tc>${p(run('事项'))}`,
      `${p('<pPr><numId val="1"/></pPr>')}</tc><tc>${p(run('举办棋赛'))}`,
    ].map((cells) => `<tr><tc>${cells}</tc></tr>`)
    expect((await importOf(docx(`<tbl>${rows.join('')}</tbl>`, { numbering }))).items).toEqual(['9 举办棋赛'])
  })
})

/** A workbook, with one replacement made in each of its parts. */
async function xlsx(from: string | RegExp = '', to = ''): Promise<Uint8Array> {
  const rows: (CellObject | null)[][] = [
    [{ value: '云岭中学工会工作计划' }],
    ['时间', '事项', '负责人', '参与率'].map((value) => ({ value })),
    [
      { value: new Date('2027-04-01'), type: Date, format: 'yyyy"年"m"月"' },
      { value: '举办棋赛' },
      { value: '林芳', rowSpan: 2 },
      { value: 0.57, format: '0%' },
    ],
    [{ value: 2027.1, format: '0.00' }, { value: '清点图书' }, null],
  ]
  const blob = await writeExcelFile(rows).toBlob()
  const parts = Object.entries(unzipSync(new Uint8Array(await blob.arrayBuffer())))
  return zipSync(
    Object.fromEntries(parts.map(([name, xml]) => [name, strToU8(strFromU8(xml).replace(from, to))])),
  )
}

describe('.xlsx', () => {
  test('reads the title, dates, merged cells and numbers as Excel shows them', async () => {
    const { items, plan, blocks, omitted } = await importOf(await xlsx())
    expect(items).toEqual(['4 举办棋赛 林芳', '10 清点图书 林芳'])
    expect(plan.title).toBe('云岭中学工会工作计划')
    expect(blocks.map(({ text }) => text)).toEqual(expect.arrayContaining(['2027年4月', '57%']))
    expect(omitted).toEqual([])
  })

  test.each([
    ['工作计划', '经费'],
    ['工作计划表', '经费'],
    ['经费', '工作计划'],
  ])('tabs named %s and %s do not replace the title', async (...names) => {
    const plan = [['云岭中学工会2027年工作计划'], ['时间', '事项'], ['4月', '举办棋赛']]
    const budget = [['经费预算表'], ['项目', '金额'], ['奖品', '500']]
    const blob = await writeExcelFile(
      names.map((sheet) => ({ sheet, data: sheet === '经费' ? budget : plan })),
    ).toBlob()
    expect(await importOf(new Uint8Array(await blob.arrayBuffer()))).toMatchObject({
      plan: { title: '云岭中学工会2027年工作计划' },
      items: ['4 举办棋赛'],
    })
  })

  test.each<[number | string, string]>([
    ...[14, 22, 30, 31, 'yyyymmdd'].map((format): [number | string, string] => [format, '2027年4月1日']),
    ...[27, 36, 50, 52, 57].map((format): [number, string] => [format, '2027年4月']),
    ...[16, 28, 29, 51, 53, 54, 58].map((format): [number, string] => [format, '4月1日']),
    ['m/d;@', '4月1日'],
    ['[DBNum1][$-804]m&quot;月&quot;', '4月'],
    ['m月d日 aaaa', '4月1日 星期四'],
    ['m/d h:mm AM/PM', '4月1日'],
  ])('a date in format %s has only the parts that Excel shows', async (format, text) => {
    const file = await (typeof format === 'number'
      ? xlsx(/(?<=<xf [^>]*numFmtId=")\d{3}/u, String(format))
      : xlsx(/(?<=formatCode=")yyyy[^"]*/u, format.replaceAll('$', '$$$$')))
    const { items, blocks } = await importOf(file)
    expect([items[0], blocks[5]?.text]).toEqual(['4 举办棋赛 林芳', text])
  })

  test.each(['1', 'true'])('dates count from 1904 with date1904="%s"', async (flag) => {
    const file = await xlsx(/<workbookPr[^<>]*\/>|(?=<sheets>)/u, `<workbookPr date1904="${flag}"/>`)
    expect((await importOf(file)).blocks[5]?.text).toBe('2031年4月')
  })

  test.each<[string, string, string, string]>([
    ['d mmm yyyy', '"$"#,##0', '4 Jun 2027', '$1,250'],
    ['dd/mm/yyyy', '[$£-809]#,##0.00;[Red]-[$£-809]#,##0.00', '4 Jun 2027', '£1,250.00'],
    ['dddd, mmmm d, yyyy', '#,##0\\ [$€-407]', 'Fri June 4, 2027', '1,250 €'],
    ['mmm-yy', '[$USD] 0', 'Jun 2027', 'USD 1250'],
  ])('an English workbook shows %s and %s in English', async (date, money, ...shown) => {
    const blob = await writeExcelFile([
      ['Activity', 'Date', 'Cost'].map((value) => ({ value })),
      [
        { value: 'Garden party' },
        { value: new Date('2027-06-04'), type: Date, format: date },
        { value: 1250, format: money },
      ],
    ]).toBlob()
    const { blocks, plan } = await importOf(new Uint8Array(await blob.arrayBuffer()))
    expect(blocks.slice(-2).map(({ text }) => text)).toEqual(shown)
    expect(plan.monthly).toMatchObject([{ months: [6], amount: { value: 1250 } }])
    expect(shown[1]).toContain(plan.monthly[0]?.amount?.unit)
  })

  test('[R8] too many cells are refused before the rest of the sheet is parsed', async () => {
    const rows = Array.from(
      { length: 60_000 },
      (_, at) => `<row r="${at + 9}"><c r="A${at + 9}"><v>1</v></c></row>`,
    )
    await expect(importOf(await xlsx('</sheetData>', `${rows.join('')}</broken>`))).rejects.toThrow(
      'too-many-cells',
    )
  })

  test('a date on a sheet of notes does not sign the plan', async () => {
    const blob = await writeExcelFile([
      { sheet: '安排', data: [['云岭中学工会2027年工作计划'], ['时间', '事项'], ['4月', '举办棋赛']] },
      { sheet: '填表说明', data: [['每项工作占一行。'], ['2025年6月3日']] },
    ]).toBlob()
    const { plan, items, blocks } = await importOf(new Uint8Array(await blob.arrayBuffer()))
    expect([plan.signedOn, items, blocks.at(-1)?.text]).toEqual([null, ['4 举办棋赛'], '2025年6月3日'])
  })

  test('reports print headers, but not page numbers', async () => {
    const margins =
      '<oddHeader>&amp;C&amp;"宋体,常规"&amp;12内部资料</oddHeader><oddFooter>第 &amp;P 页</oddFooter>'
    const file = await xlsx('</worksheet>', `<headerFooter>${margins}</headerFooter></worksheet>`)
    expect((await importOf(file)).omitted).toEqual([{ kind: 'header', text: '内部资料' }])
  })

  test('reports hidden rows and struck text', async () => {
    expect(await importOf(await xlsx('<row r="4"', '<row hidden="1" r="4"'))).toMatchObject({
      items: ['4 举办棋赛 林芳'],
      omitted: [{ kind: 'hidden', text: '2027.10 清点图书' }],
    })
    const { items, omitted } = await importOf(
      await xlsx(/<t[^<>]*>林芳<\/t>/u, run('林芳', '<strike/>') + run('周平')),
    )
    expect([items[0], omitted]).toEqual(['4 举办棋赛 周平', [{ kind: 'struck', text: '林芳' }]])
  })

  test('[R8] refuses a value in the last cell of a sheet, and ignores a declared size', async () => {
    await expect(importOf(await xlsx('r="B4"', 'r="XFD1048576"'))).rejects.toThrow('too-many-cells')
    expect(
      (await importOf(await xlsx('<sheetData>', '<dimension ref="A1:XFD1048576"/><sheetData>'))).items,
    ).toHaveLength(2)
  })
})

test('a web page is read as it is shown, even when named .doc', async () => {
  const page = `<!doctype html><script>let a = '5月：开会'</script><h1>云岭中学工会工作计划</h1>
    <h2>工作目标</h2><ol start=3><li><p>新建书屋<s>4</s>&#54;个。</ol><p hidden>样例</p><h2>月程安排</h2>
    <table><tr><th>时间<th>事项<tr><td rowspan=2>4月<td>举办棋赛<tr><td>清点图书</table>`
  expect(await importOf(page, 'a.doc')).toMatchObject({
    plan: { title: '云岭中学工会工作计划', goals: [{ value: 6 }], sections: [{ level: 1 }, { level: 1 }] },
    items: ['4 举办棋赛', '4 清点图书'],
    omitted: [
      { kind: 'struck', text: '4' },
      { kind: 'hidden', text: '样例' },
    ],
  })
})

test('a web page is imported with the list markers and hidden-text rules of a paste', async () => {
  const page = `<ol type=a><li>春游<span style="font-size:0">范文网</span><li value=4>体检</ol>
    <table><tr><td>走访<td>慰问</table>`
  expect(await importOf(page, 'a.html')).toMatchObject({
    blocks: [{ text: 'a. 春游' }, { text: 'd. 体检' }, { text: '走访' }, { text: '慰问' }],
    omitted: [{ kind: 'hidden', text: '范文网' }],
  })
})

test('a web page reports its link addresses', async () => {
  expect(
    await importOf('<a href="#top">见</a><a href="https://example.org/a">附件</a>', 'a.html'),
  ).toMatchObject({
    blocks: [{ text: '见附件' }],
    omitted: [{ kind: 'link', text: 'https://example.org/a' }],
  })
})

const fixture = (name: string): Uint8Array =>
  readFileSync(new URL(`../../fixtures/inputs/${name}`, import.meta.url))

describe('.doc', () => {
  test('gives the items of the same document as .docx, and says what the format loses', async () => {
    const { items } = await importOf(fixture('libreoffice.docx'))
    expect(items).toHaveLength(6)
    expect(await importOf(fixture('libreoffice.doc'))).toMatchObject({ items, omitted: [{ kind: 'legacy' }] })
  })

  test('reports struck and hidden text, and keeps the cells around it', async () => {
    // Saved by LibreOffice from struck.rtf.
    expect(await importOf(fixture('struck.doc'))).toMatchObject({
      plan: { goals: [{ value: 60 }] },
      items: ['6 Book fair'],
      omitted: [
        { kind: 'struck', text: '40 April Chess match' },
        { kind: 'hidden', text: 'Sample' },
        { kind: 'legacy' },
      ],
    })
  })

  test('[R8] refuses a file whose sectors form a cycle', async () => {
    const bytes = new Uint8Array(fixture('libreoffice.doc'))
    const view = new DataView(bytes.buffer)
    const table = (view.getUint32(76, true) + 1) * 512
    for (let sector = 0; sector < 128; sector++) view.setUint32(table + sector * 4, sector ^ 1, true)
    await expect(importOf(bytes)).rejects.toThrow('old-word')
  })

  test('[R8] refuses a truncated file', async () => {
    await expect(importOf(fixture('libreoffice.doc').subarray(0, 3_000))).rejects.toThrow('old-word')
  })
})
